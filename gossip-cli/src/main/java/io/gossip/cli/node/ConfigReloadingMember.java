/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.config.ConfigSources;
import io.gossip.cli.config.CredentialSources;
import io.gossip.cli.config.DeferredChangePolicy;
import io.gossip.cli.config.TruncatedConfigFileDetector;
import io.gossip.cli.config.ValidatedNodeConfig;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.config.internal.file.FileContentChangeDetector;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.config.internal.source.LayeredConfiguration;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.eventbus.internal.lifecycle.ReconfigurationRollback;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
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
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member that reloads its configuration file and token files when they change, on SIGHUP, and on an HTTP request.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class ConfigReloadingMember {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigReloadingMember.class);
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    private final ConfigSources sources;
    private final long pollIntervalMillis;
    private final FileContentChangeDetector watch;
    private final WatchedTokenFiles tokenFiles;
    private final CredentialSources credentials;
    private final TruncatedConfigFileDetector truncationGuard = new TruncatedConfigFileDetector();
    private final OfferingMember member;
    private final AtomicBoolean polling = new AtomicBoolean();
    private volatile List<String> lastFileWarnings = List.of();
    private volatile ValidatedNodeConfig running;
    private volatile @Nullable String lastLoggedError;
    private volatile List<String> lastNeedRestart = List.of();
    private Future<?> lastReload = Future.succeededFuture();

    private ConfigReloadingMember(ConfigSources sources, long pollIntervalMillis, LongSupplier nanoTime) {
        this.sources = sources;
        this.pollIntervalMillis = pollIntervalMillis;
        this.watch = new FileContentChangeDetector(sources.file());
        this.tokenFiles = new WatchedTokenFiles(nanoTime);
        this.credentials = sources.credentials().withTokenFiles(tokenFiles::complete);
        this.running = ValidatedNodeConfig.of(sources.read(), credentials);
        this.member = new OfferingMember(running.member().gossip(), running.offers());
        truncationGuard.accept(running.configuration().file());
        watch.wasRead();
    }

    /**
     * Reads and validates the configuration, without starting the member.
     *
     * @throws IllegalArgumentException if the configuration is invalid
     * @throws CommandException if a file cannot be read
     */
    static ConfigReloadingMember of(ConfigSources sources) {
        return of(sources, POLL_INTERVAL_MILLIS);
    }

    /** Like {@link #of(ConfigSources)}, but with another interval for polling the files. */
    static ConfigReloadingMember of(ConfigSources sources, long pollIntervalMillis) {
        return of(sources, pollIntervalMillis, System::nanoTime);
    }

    /** Like {@link #of(ConfigSources, long)}, but with another clock for the time that a token file has not changed. */
    static ConfigReloadingMember of(ConfigSources sources, long pollIntervalMillis, LongSupplier nanoTime) {
        return new ConfigReloadingMember(sources, pollIntervalMillis, nanoTime);
    }

    /** Starts the member, and then polls its files. */
    Future<GossipServer> start(InProcessMemberRunner lifecycle) {
        running.log().apply();
        sources.warnings(System.getProperties()).forEach(LOG::warn);
        running.configuration().warnings().forEach(LOG::warn);
        SystemdCredentials.warnings(System.getenv(), watchedFiles()).forEach(LOG::warn);
        warnOfTokenFiles();
        if (sources.file() != null && running.configuration().file().settings().isEmpty()) {
            LOG.info("Configuration file {} contains no settings", sources.file());
        }
        Vertx vertx = lifecycle.vertx();
        Promise<GossipServer> started = Promise.promise();
        SighupHandler.install(() -> {
            LOG.info("Received SIGHUP, reloading the configuration");
            started.future()
                    .compose(server -> reload(vertx, server, true))
                    .onFailure(failure -> logRejection(lifecycle, failure));
        });
        Supplier<Future<JsonObject>> byHttp = () -> started.future().compose(server -> reloadByHttp(vertx, server));
        return lifecycle
                .start(running.member(), member, web -> web.reloader(byHttp))
                .onFailure(started::fail)
                .onSuccess(server -> {
                    running.serviceWarning(server.node().self().gossipAddress()).ifPresent(LOG::warn);
                    ReloadHealth.attach(server.node(), this::rejected);
                    started.complete(server);
                    startPolling(lifecycle, server);
                });
    }

    /**
     * Reloads the files and applies the live changes. Reloads run one at a time. The result is
     * {@code {"applied":[KEY…],"need_restart":[KEY…]}}. If the reload fails, nothing has changed.
     *
     * @param isRequested whether the operator has asked for it, so that the token files count as complete
     */
    private synchronized Future<JsonObject> reload(Vertx vertx, GossipServer server, boolean isRequested) {
        Future<JsonObject> reload = lastReload
                .transform(done -> vertx.executeBlocking(() -> readChange(isRequested)))
                .compose(change -> apply(change, server));
        lastReload = reload;
        return reload;
    }

    private Future<JsonObject> reloadByHttp(Vertx vertx, GossipServer server) {
        // The HTTP handler reports and logs a failure, so the poller need not log it again.
        return reload(vertx, server, true)
                .recover(failure -> Future.failedFuture(asConfigError(failure)))
                .onFailure(failure -> lastLoggedError = brief(failure));
    }

    /** Treats an unreadable file as a configuration error. */
    private static Throwable asConfigError(Throwable failure) {
        return failure instanceof CommandException || failure instanceof IllegalArgumentException
                ? new IllegalArgumentException(brief(failure), failure)
                : failure;
    }

    /** Shortens and redacts a message, which may quote a very long value. */
    private static String brief(Throwable failure) {
        return FailureMessageFormatter.brief(ErrorMessageSecretRedactor.of(FailureMessageFormatter.reason(failure)));
    }

    private void startPolling(InProcessMemberRunner lifecycle, GossipServer server) {
        if (watchedFiles().isEmpty()) {
            return;
        }
        TimerHandleFactory.setPeriodic(lifecycle.vertx(), pollIntervalMillis, timer -> {
            if (polling.compareAndSet(false, true)) {
                try {
                    poll(lifecycle, server);
                } catch (RejectedExecutionException closing) {
                    timer.cancel(); // Vert.x is closing, and stops its workers before its timers
                }
            }
        });
    }

    private void poll(InProcessMemberRunner lifecycle, GossipServer server) {
        Vertx vertx = lifecycle.vertx();
        vertx.executeBlocking(this::hasChanged)
                .compose(changed -> changed ? reload(vertx, server, false) : Future.succeededFuture())
                .onFailure(failure -> logRejection(lifecycle, failure))
                // The cause may be a file that is not watched, such as a certificate that has not arrived yet.
                .onFailure(failure -> watch.retry())
                .<Void>mapEmpty()
                .recover(failure -> reloadUsableTokens(vertx, server))
                .onComplete(done -> polling.set(false));
    }

    private boolean hasChanged() {
        if (tokenFiles.poll()) {
            watch.retry();
        }
        return watch.hasChanged();
    }

    /** An error in any file rejects every reload, but must not delay a revocation in a usable token file. */
    private synchronized Future<Void> reloadUsableTokens(Vertx vertx, GossipServer server) {
        Future<Void> reload = lastReload
                .transform(done -> vertx.executeBlocking(() -> running.withCurrentTokens(credentials)))
                .compose(next -> applyTokens(next, server));
        lastReload = reload;
        return reload;
    }

    private Future<Void> applyTokens(ValidatedNodeConfig next, GossipServer server) {
        List<String> changed = next.differences(running);
        if (changed.isEmpty()) {
            return Future.succeededFuture();
        }
        return server.reconfigure(next.member().server())
                .andThen(applied -> {
                    if (applied.succeeded()) {
                        running = next;
                        LOG.info("Reloaded only {}, because another file has an error", String.join(", ", changed));
                    }
                })
                .mapEmpty();
    }

    private List<Path> watchedFiles() {
        return Stream.concat(
                        Stream.ofNullable(sources.file()), ConfigSources.tokenFiles(running.configuration()).stream())
                .toList();
    }

    /** Logs only the warnings that are new. */
    private void warnOfTokenFiles() {
        List<String> before = lastFileWarnings;
        lastFileWarnings = tokenFiles.warnings();
        lastFileWarnings.stream().filter(warning -> !before.contains(warning)).forEach(LOG::warn);
    }

    private Change readChange(boolean isRequested) {
        if (isRequested && tokenFiles.readNow()) {
            watch.retry(); // if this reload is rejected, the poller must still apply a revocation
        }
        try {
            return change();
        } finally {
            watch.wasRead();
        }
    }

    private Change change() {
        ValidatedNodeConfig before = running;
        LayeredConfiguration read = sources.read();
        if (read.sourceErrors().isEmpty()) {
            truncationGuard.truncationError(read.file()).ifPresent(reason -> {
                throw new ConfigException(List.of(sources.file() + ": " + reason));
            });
        }
        ValidatedNodeConfig wanted = ValidatedNodeConfig.ofReload(read, credentials);
        Set<ConfigKey> deferred = DeferredChangePolicy.deferredKeys(before.configuration(), wanted.configuration());
        LayeredConfiguration applicable = wanted.configuration().keeping(before.configuration(), deferred);
        ValidatedNodeConfig next = ValidatedNodeConfig.ofReload(applicable, credentials);
        next.rejectDamagedTokens(before);
        tokenFiles.retain(Stream.of(before, wanted)
                .flatMap(config -> ConfigSources.tokenFiles(config.configuration()).stream())
                .toList());
        warnOfTokenFiles();
        return new Change(before, next, wanted);
    }

    private Future<JsonObject> apply(Change change, GossipServer server) {
        return reconfigure(change, server).map(changed -> {
            running = change.next();
            truncationGuard.accept(change.wanted().configuration().file());
            change.next().log().apply();
            change.wanted().configuration().warnings().forEach(LOG::warn);
            List<String> needRestart = new ArrayList<>(change.wanted().differences(change.next()));
            needRestart.addAll(changed.needRestart());
            return report(change.next().differences(change.before()), needRestart);
        });
    }

    /** The offers come last, so that callers never see those of a reload that fails for another reason, and is retried every second. */
    private Future<Reconfiguration> reconfigure(Change change, GossipServer server) {
        return server.reconfigure(change.next().member().server())
                .compose(changed -> ReconfigurationRollback.onFailure(
                                member.offer(change.next().offers()),
                                () -> server.reconfigure(
                                        change.before().member().server()),
                                "the member")
                        .map(changed));
    }

    private JsonObject report(List<String> applied, List<String> needRestart) {
        lastLoggedError = null;
        if (!applied.isEmpty()) {
            LOG.info("Configuration reloaded, applied: {}", String.join(", ", applied));
        }
        if (!needRestart.isEmpty() && !needRestart.equals(lastNeedRestart)) {
            LOG.warn(
                    "Configuration changes that need a restart: {}. The member keeps the old values until you restart"
                            + " it",
                    String.join(", ", needRestart));
        }
        lastNeedRestart = needRestart;
        return new JsonObject().put("applied", new JsonArray(applied)).put("need_restart", new JsonArray(needRestart));
    }

    private List<String> rejected() {
        return lastLoggedError == null ? List.of() : List.of("the configuration or a token file");
    }

    private void logRejection(InProcessMemberRunner lifecycle, Throwable failure) {
        if (lifecycle.isStopping()) {
            return; // The stop has interrupted the reload, so there is no error to correct.
        }
        String error = brief(failure);
        if (!error.equals(lastLoggedError)) {
            lastLoggedError = error;
            LOG.warn(
                    "Configuration reload rejected, nothing was changed: {}. The member keeps its previous"
                            + " configuration. Correct the error; changed files are reloaded automatically",
                    error);
        }
    }

    /**
     * The outcome of a reload, before it is applied.
     *
     * @param before the configuration in use
     * @param next the configuration to apply now
     * @param wanted the configuration that a restart would use
     */
    private record Change(ValidatedNodeConfig before, ValidatedNodeConfig next, ValidatedNodeConfig wanted) {}
}
