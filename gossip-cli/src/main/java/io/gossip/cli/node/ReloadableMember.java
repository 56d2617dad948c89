/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.config.Configuration;
import io.gossip.cli.config.CutGuard;
import io.gossip.cli.console.Failures;
import io.gossip.cli.console.RunException;
import io.gossip.config.internal.file.FileWatch;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.config.internal.text.Redaction;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.gossip.web.GossipServer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The member of this process, which follows its files of settings and of tokens while it runs.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class ReloadableMember {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadableMember.class);
    private static final long MILLIS_BETWEEN_LOOKS = 1_000;

    private final NodeSources sources;
    private final long millisBetweenLooks;
    private final FileWatch watch;
    private final CutGuard cuts = new CutGuard();
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile List<Path> files = List.of();
    private volatile NodeConfiguration running;
    private volatile @Nullable String lastComplaint;
    private volatile List<String> lastLeft = List.of();
    private Future<?> lastReload = Future.succeededFuture();

    private ReloadableMember(NodeSources sources, long millisBetweenLooks) {
        this.sources = sources;
        this.millisBetweenLooks = millisBetweenLooks;
        this.watch = new FileWatch(sources.file() == null ? List.of() : List.of(sources.file()));
        this.running = judged(sources.read());
        cuts.takenOver(running.configuration().file());
        watch.wereRead(files);
    }

    /**
     * A member that is not started yet.
     *
     * @throws IllegalArgumentException naming where something is set to what no member can run with
     * @throws RunException if a file cannot be read
     */
    static ReloadableMember of(NodeSources sources) {
        return of(sources, MILLIS_BETWEEN_LOOKS);
    }

    /** As {@link #of(NodeSources)}, but looks at its files at other times. */
    static ReloadableMember of(NodeSources sources, long millisBetweenLooks) {
        return new ReloadableMember(sources, millisBetweenLooks);
    }

    /** Starts it, and looks at its files once a second from then on. */
    Future<RunningMember> start(MemberProcess process) {
        running.log().apply();
        sources.environment().warnings().forEach(LOG::warn);
        if (sources.file() != null && running.configuration().file().settings().isEmpty()) {
            LOG.info("nothing is set in {}", sources.file());
        }
        Vertx vertx = process.vertx();
        Promise<GossipServer> started = Promise.promise();
        HangUp.onSignal(() -> {
            LOG.info("SIGHUP: the configuration is read again");
            started.future().compose(server -> reload(vertx, server)).onFailure(this::complain);
        });
        Supplier<Future<JsonObject>> byHttp = () -> started.future().compose(server -> reloadByHttp(vertx, server));
        return process.start(running.member(), web -> web.reloader(byHttp))
                .onFailure(started::fail)
                .onSuccess(member -> {
                    running.serviceWarning(member.server().node().self().gossipAddress())
                            .ifPresent(LOG::warn);
                    started.complete(member.server());
                    follow(vertx, member.server());
                });
    }

    /**
     * Reads the files again and applies what can be applied at once, one call after the other. Returns {@code
     * {"applied":[KEY…],"need_restart":[KEY…]}}; fails, and nothing has changed, if something is wrong.
     */
    private synchronized Future<JsonObject> reload(Vertx vertx, GossipServer server) {
        Future<JsonObject> reload = lastReload
                .transform(done -> vertx.executeBlocking(this::readChange))
                .compose(change -> apply(change, server));
        lastReload = reload;
        return reload;
    }

    private Future<JsonObject> reloadByHttp(Vertx vertx, GossipServer server) {
        // Who asked is told, and the log is, there; the watch need not say it again.
        return reload(vertx, server)
                .recover(failure -> Future.failedFuture(asMistake(failure)))
                .onFailure(failure -> lastComplaint = brief(failure));
    }

    /** A file that cannot be read is a mistake of the configuration, too. */
    private static Throwable asMistake(Throwable failure) {
        return failure instanceof RunException || failure instanceof IllegalArgumentException
                ? new IllegalArgumentException(brief(failure), failure)
                : failure;
    }

    /** What was set may be endless; the log and who asked need not have all of it. */
    private static String brief(Throwable failure) {
        return Failures.brief(Redaction.of(Failures.reason(failure)));
    }

    private void follow(Vertx vertx, GossipServer server) {
        if (files.isEmpty()) {
            return;
        }
        VertxTimers.setPeriodic(vertx, millisBetweenLooks, timer -> {
            if (looking.compareAndSet(false, true)) {
                try {
                    look(vertx, server);
                } catch (RejectedExecutionException closing) {
                    timer.cancel(); // Vert.x ends, and its workers ended before its timers
                }
            }
        });
    }

    private void look(Vertx vertx, GossipServer server) {
        vertx.executeBlocking(() -> watch.hasChanged(files))
                .compose(changed -> changed ? reload(vertx, server) : Future.succeededFuture())
                .onFailure(this::complain)
                // The cause may be a file that is not watched, such as a certificate that has not arrived yet.
                .onFailure(failure -> watch.retry())
                .onComplete(done -> looking.set(false));
    }

    private NodeConfiguration judged(Configuration configuration) {
        // Also of a configuration that turns out to be wrong: a file of tokens that is missing may come.
        files = sources.files(configuration);
        return NodeConfiguration.of(configuration);
    }

    private Change readChange() {
        try {
            return change();
        } finally {
            watch.wereRead(files);
        }
    }

    private Change change() {
        NodeConfiguration before = running;
        Configuration read = sources.read();
        if (read.problems().isEmpty()) {
            cuts.suspicion(read.file()).ifPresent(cut -> {
                throw new ConfigException(List.of(sources.file() + ": " + cut));
            });
        }
        NodeConfiguration wanted = judged(read);
        Set<ConfigKey> held = LiveKeys.heldBack(before.configuration(), wanted.configuration());
        Configuration possible = wanted.configuration().keeping(before.configuration(), held);
        NodeConfiguration next = NodeConfiguration.of(possible);
        next.rejectDamagedTokens(before);
        return new Change(before, next, wanted);
    }

    private Future<JsonObject> apply(Change change, GossipServer server) {
        return server.reconfigure(change.next().member().server()).map(changed -> {
            running = change.next();
            cuts.takenOver(change.wanted().configuration().file());
            change.next().log().apply();
            List<String> needRestart = new ArrayList<>(change.wanted().differences(change.next()));
            needRestart.addAll(changed.needRestart());
            return report(change.next().differences(change.before()), needRestart);
        });
    }

    private JsonObject report(List<String> applied, List<String> needRestart) {
        lastComplaint = null;
        if (!applied.isEmpty()) {
            LOG.info("the configuration was read again, changed: {}", String.join(", ", applied));
        }
        if (!needRestart.isEmpty() && !needRestart.equals(lastLeft)) {
            LOG.warn("left as it was until the next start: {}", String.join(", ", needRestart));
        }
        lastLeft = needRestart;
        return new JsonObject().put("applied", new JsonArray(applied)).put("need_restart", new JsonArray(needRestart));
    }

    private void complain(Throwable failure) {
        String complaint = brief(failure);
        if (!complaint.equals(lastComplaint)) {
            lastComplaint = complaint;
            LOG.warn("{}; nothing was changed", complaint);
        }
    }

    /**
     * What a reload makes of the configuration.
     *
     * @param before what the member runs with
     * @param next what it is to run with
     * @param wanted what it would run with after a restart
     */
    private record Change(NodeConfiguration before, NodeConfiguration next, NodeConfiguration wanted) {}
}
