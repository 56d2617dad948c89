/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.admin;

import io.gossip.common.internal.admin.AdminServer;
import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.option.ApplicationSettings;
import io.gossip.transport.internal.vertx.DedicatedEventLoop;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.gossip.web.TokenRole;
import io.gossip.web.internal.api.HostNames;
import io.gossip.web.internal.monitoring.HttpAddressAdvertiser;
import io.gossip.web.internal.security.HttpExposure;
import io.gossip.web.internal.settings.OwnSettings;
import io.gossip.web.internal.settings.TokenFiles;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The admin server of a cluster manager: the parent of a {@link GossipWebVerticle} and of a {@link GossipVerticle} on the
 * manager's node. They have an address prefix of their own, so the application can still deploy both with their defaults.
 * With that prefix they do without the event bus, which does not run while the member is held.
 *
 * <p>The server must respond while the application or the node is blocked, so all three verticles share a
 * {@link DedicatedEventLoop}. Vert.x deploys only on its own loops, so this class starts and stops them itself.
 *
 * <p><b>Threads:</b> confined to its context, except for the methods of {@link AdminServer}.
 */
public final class AdminVerticle extends VerticleBase implements AdminServer {
    private static final Logger LOG = VertxAwareLoggerFactory.of(AdminVerticle.class);
    private static final String PREFIX = GossipAddresses.ADMIN_PREFIX;
    private static final Set<String> TOKEN_KEYS = Set.of("admin-read-token-file", "admin-write-token-file");

    private final Promise<Void> nodeStarted = Promise.promise();
    private volatile GossipNodeOptions options = new GossipNodeOptions();
    private Future<Void> serving = Future.succeededFuture();
    private final List<VerticleBase> children = new ArrayList<>();
    private @Nullable AdminMeters meters;
    private Future<Void> starting = Future.succeededFuture();
    private final TokenFiles<TokenRole> tokens = new TokenFiles<>("The admin server");
    private boolean isStopped;

    @Override
    public Future<Void> listen(Vertx owner, GossipNodeOptions given) {
        options = given;
        DedicatedEventLoop loop = new DedicatedEventLoop(owner, DedicatedEventLoop.Purpose.ADMIN);
        return loop.start(() -> start(this, loop.context()).andThen(started -> {
            if (started.succeeded()) {
                loop.stopWithVertx(this::stop);
            }
        }));
    }

    @Override
    public Future<?> start() {
        return Workers.IO
                .call(vertx, () -> {
                    tokens.addAdminTokens(vertx, options, TokenRole.READ, TokenRole.WRITE);
                    return droppedTokenFiles();
                })
                .compose(this::deployWeb);
    }

    /** Returns the sources of the process's admin token files that an exposed server does not use. Blocks. */
    private List<String> droppedTokenFiles() {
        if (!HttpExposure.of(vertx, address()).isExposed()) {
            return List.of();
        }
        JsonObject used = options.toJson();
        return ApplicationSettings.of(Environment.of(vertx).settings()).protections(TOKEN_KEYS).stream()
                .filter(setting ->
                        !setting.namesFile(used.getString(setting.key().option().name())))
                .map(setting -> setting.origin().name(setting.key()))
                .toList();
    }

    private HostPort address() {
        return HostPort.parse("adminAddress", Objects.requireNonNull(options.getAdminAddress()));
    }

    private static Future<Void> start(VerticleBase verticle, Context context) {
        return attempt(() -> verticle.deploy(context));
    }

    private Future<Void> startChild(VerticleBase child) {
        return start(child, context).onSuccess(started -> children.add(child));
    }

    /** Lets a start finish first. The web verticle stops before the member, through which it withdraws its address. */
    @Override
    public Future<?> stop() {
        isStopped = true;
        tokens.close();
        return starting.transform(started -> {
            Future<Void> stopped = Future.succeededFuture();
            for (VerticleBase child : children) {
                stopped = stopped.eventually(() -> attempt(child::stop));
            }
            return stopped;
        });
    }

    private static Future<Void> attempt(Callable<Future<?>> step) {
        try {
            return step.call().mapEmpty();
        } catch (Exception failure) {
            return Future.failedFuture(failure);
        }
    }

    private Future<?> deployWeb(List<String> dropped) {
        HostPort address = address();
        HttpExposure exposure = HttpExposure.of(vertx, address);
        exposure.requireSettings(dropped, "Start from GossipNodeOptions.ofProcess(), and keep its admin token files");
        exposure.requireTokens(
                tokens.areRequired(),
                HttpExposure.tokenFileRemedy(
                        "admin-read-token-file (GOSSIP_ADMIN_READ_TOKEN_FILE)", "admin-write-token-file"),
                "admin-addr");
        GossipWebOptions webOptions = webOptions(address, options);
        webOptions.getSecurity().setTokens(tokens.current(AccessToken::new)).setTokenRequired(tokens.areRequired());
        GossipWebVerticle web = new AdminWebVerticle(webOptions);
        serving = web.serveAfter(nodeStarted.future());
        measure(web);
        return startChild(web)
                .recover(failure -> Future.failedFuture(new IllegalStateException(
                        "Cannot start the admin server of admin-addr (GOSSIP_ADMIN_ADDR): " + failure.getMessage(),
                        failure)))
                .onSuccess(deployed -> tokens.watch(vertx, () -> {
                    GossipWebOptions wanted = web.options();
                    wanted.getSecurity().setTokens(tokens.current(AccessToken::new));
                    return web.reconfigure(wanted);
                }));
    }

    static GossipWebOptions webOptions(HostPort address, GossipNodeOptions node) {
        GossipWebOptions web = new GossipWebOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setAddressPrefix(PREFIX)
                .setGossipIntervalMillis(node.getGossipIntervalMillis())
                .setSetKeyByGet(false);
        // The default is the advertised gossip host, which also works behind NAT, but leads only to gossip's interface.
        String gossipHost =
                HostPort.parse("listenAddress", node.getListenAddress()).host();
        boolean isOtherInterface = !HttpAddressAdvertiser.isLoopback(address.host())
                && address.literal().filter(GossipAddress::isWildcard).isEmpty()
                && !address.host().equals(gossipHost);
        return isOtherInterface ? web.setAdvertiseAddress(address.toString()) : web;
    }

    private void measure(GossipWebVerticle web) {
        try {
            AdminMeters created = new AdminMeters();
            created.measure(web);
            meters = created;
        } catch (LinkageError missing) {
            LOG.log(
                    Level.WARNING,
                    "The admin server has no metrics, because Micrometer is missing. Do not exclude"
                            + " io.micrometer:micrometer-core, and on the module path, require micrometer.core");
        }
    }

    @Override
    public Future<Void> serve(GossipNode node) {
        Promise<Void> served = Promise.promise();
        context.runOnContext(now -> {
            if (!isStopped) {
                deployMember(node);
                starting = serving;
            }
            starting.onComplete(done -> served.complete(null, isStopped ? null : done.cause()));
        });
        return served.future();
    }

    private void deployMember(GossipNode node) {
        ReloadHealth.attach(node, tokens);
        // The cluster manager's join has already waited for peers, so the first view of the services needs none.
        GossipVerticle member =
                new GossipVerticle(new GossipOptions().setAddressPrefix(PREFIX).setReadyTimeoutMillis(1), node);
        if (meters != null) {
            meters.measure(member);
        }
        startChild(member).onComplete(nodeStarted);
        // The start does not wait for the name, which is only for display and can take a DNS lookup.
        Workers.LOOKUP
                .call(vertx, () -> HostNames.own(System.getenv()))
                .onSuccess(name ->
                        name.ifPresent(found -> node.withState(access -> access.setReserved(HostNames.KEY, name))));
    }

    private static final class AdminWebVerticle extends GossipWebVerticle implements OwnSettings {
        AdminWebVerticle(GossipWebOptions options) {
            super(options);
        }
    }
}
