/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.eventbus.internal.vertx.VertxMeterRegistry;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.option.DeploymentSettings;
import io.gossip.web.internal.openapi.WriteSchemaConstraints;
import io.gossip.web.internal.security.HttpExposure;
import io.gossip.web.internal.settings.OwnSettings;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the HTTP interface of one node: the API under {@code /api/v1}, the dashboard at {@code /dashboard}, the health
 * checks under {@code /health}, {@code /metrics}, and the chitchat-compatible routes {@code /}, {@code /members},
 * {@code /set_kv} and {@code /update_service}.
 *
 * <p>Deploy it with a {@link io.gossip.eventbus.GossipVerticle} that has the same address prefix, in either order.
 * While that verticle is not running, reads get status 503.
 *
 * <p>If the process has the environment variable {@code GOSSIP_READ_TOKEN} or {@code GOSSIP_WRITE_TOKEN}, the verticle requires a token,
 * and accepts those of the variables besides its own, whatever its options. The options never contain them.
 *
 * <p>The verticle needs a port of its own, and {@linkplain GossipWebOptions#setHost tokens beyond the loopback}. To use the application's server instead, mount a {@link GossipRouter}.
 *
 * <p>A response is rendered once per change of the node's snapshot and is shared by all clients. Regardless of the
 * number of clients, the node is queried at most once per gossip interval for the seed nodes and heartbeats in
 * {@code GET /}, and at most ten times per second for its status, which the health checks and vitals use.
 */
@SuppressWarnings("exports") // Micrometer is optional, so it is not required transitively
public class GossipWebVerticle extends VerticleBase {
    private static final Logger LOG = VertxAwareLoggerFactory.of(GossipWebVerticle.class);
    private static final long SHUTDOWN_SECONDS = 2;
    private static final String FILE_REMEDY =
            HttpExposure.tokenFileRemedy("read-token-file (GOSSIP_READ_TOKEN_FILE)", "write-token-file");
    private static final String CODE_REMEDY = "Start from GossipWebOptions.ofProcess() and set read-token-file"
            + " (GOSSIP_READ_TOKEN_FILE) or write-token-file, or call getSecurity().setTokens";
    private static final String DROPPED_REMEDY = "Start from GossipWebOptions.ofProcess(), and change the object that"
            + " getSecurity() returns instead of replacing it or its tokens";
    private static final String NOT_RUNNING = "the web interface has not started, or has stopped;"
            + " call this method only while the GossipWebVerticle is deployed";
    private static final String STOPPED =
            "the web interface has stopped, so the new options were not applied; deploy a new GossipWebVerticle with them";

    private final @Nullable GossipWebOptions givenOptions;
    private final Promise<Void> termination = Promise.promise();
    private final Promise<Void> serving = Promise.promise();
    private volatile WriteSchemaConstraints constraints = WriteSchemaConstraints.of(new GossipOptions());
    private volatile int actualPort = -1;
    private @Nullable HttpServer server;
    private volatile @Nullable GossipWebOptions currentOptions; // replaced, never modified
    private @Nullable ProcessAccess access;
    private DeploymentSettings deployment = DeploymentSettings.NONE;
    private List<HttpSettings> demanded = List.of(); // the protections that the options must keep
    private WebSecurityOptions enforced = new WebSecurityOptions();
    private @Nullable WebHttpServer listener;
    private @Nullable SparePortAnnouncement sparePort;
    private @Nullable MeterRegistry registry;
    private @Nullable Supplier<Future<JsonObject>> reloader;
    private Runnable afterLeave = () -> {};
    private @Nullable Future<?> nodeStarted;
    private Future<Reconfiguration> pendingChange = Future.succeededFuture(Reconfiguration.NOTHING);
    private volatile @Nullable WebApiRuntime api;

    /**
     * Creates a verticle with the HTTP settings of this process, as with {@link GossipWebOptions#ofProcess()}. It reads them when it
     * starts, on a worker thread.
     *
     * <p>An object {@code gossip} in the deployment configuration holds further settings, as in
     * {@code {"gossip": {"read-token-file": "tokens"}}}, and the other keys are then ignored. They override those of the process, but
     * beyond the loopback they must not drop one of its protections. Beside a cluster manager, a setting of the member that differs
     * from the manager's fails the deployment.
     *
     * <p>A configuration without that object holds fields of {@link GossipWebOptions}, which override the settings. One that is the
     * {@linkplain GossipWebOptions#toJson complete JSON form} of some options stands for those options instead.
     *
     * <p>Unless the verticle is given a {@link #meterRegistry}, {@code /metrics} has the meters of the member, of its calls and of
     * this verticle, and none of the application. The verticle's meters also go to the registry of vertx-micrometer-metrics, if the
     * Vert.x instance has one.
     */
    public GossipWebVerticle() {
        givenOptions = null;
    }

    /**
     * Creates a verticle with the given options.
     *
     * @param options the configuration, which is copied
     */
    public GossipWebVerticle(GossipWebOptions options) {
        givenOptions = new GossipWebOptions(options);
    }

    /**
     * Sets the registry for the {@code gossip.http.*} meters, which are registered once a node is running. If it is, or
     * contains, a Prometheus registry, {@code GET /metrics} serves all its meters. Call this method before deployment.
     * If it is not called, Micrometer is not needed on the class path.
     *
     * @param value the registry, usually the one that the {@link io.gossip.eventbus.GossipVerticle} uses
     */
    public GossipWebVerticle meterRegistry(MeterRegistry value) {
        registry = value;
        return this;
    }

    /**
     * Sets the node options that {@code /openapi.json} describes: the allowed service types, the allowed keys and the
     * maximum entry size. Call this method before deployment, and again, from any thread, after the node is
     * reconfigured. By default, the document describes a node with default options. This affects only the document; the
     * node itself validates writes.
     *
     * @param value the options of the {@link io.gossip.eventbus.GossipVerticle}, which are read immediately
     * @throws IllegalArgumentException if the name of a service type is blank
     */
    public GossipWebVerticle nodeOptions(GossipOptions value) {
        constraints = WriteSchemaConstraints.of(value);
        if (currentOptions != null) {
            context.runOnContext(ignored -> {
                Objects.requireNonNull(api).constraints(constraints);
            });
        }
        return this;
    }

    /**
     * Sets the function with which {@code POST /api/v1/reload} reloads the configuration. Call this method before
     * deployment. Without a function, that request gets status 409.
     *
     * <p>The function runs on an event loop and must not block. It is never called while an earlier reload is in
     * progress. Its future yields {@code {"applied":[NAME…],"need_restart":[NAME…]}}, which lists the options that have
     * changed and those that will change after a restart.
     *
     * <p>If the new configuration is invalid, the function must change nothing and fail with an
     * {@link IllegalArgumentException}. The message, one line that says what to change, is sent to the client with
     * status 422. Any other failure is logged and results in status 503. Its message is sent to the client only for a
     * {@link io.gossip.transport.store.NotStoredException}, which means that the configuration was applied but not
     * persisted.
     *
     * @param value the function that reloads the configuration
     */
    public GossipWebVerticle reloader(Supplier<Future<JsonObject>> value) {
        reloader = value;
        return this;
    }

    /**
     * Sets the action to run after {@code POST /api/v1/leave} has made the member leave. Call this method before
     * deployment. By default, the HTTP interface keeps running and responds with 503 until another node serves the same
     * address prefix.
     *
     * @param value runs on an event loop, and must not block, after the leave was announced and the client has received
     *     its response or disconnected
     */
    public GossipWebVerticle afterLeave(Runnable value) {
        afterLeave = value;
        return this;
    }

    /**
     * Declares that the node starts later. The deployment then only binds the port, and does not need the event bus. Until
     * {@code started} has succeeded, {@code /health/live} passes, and readiness and reads get status 503. Call this method
     * before deployment.
     *
     * @param started succeeds when the {@link io.gossip.eventbus.GossipVerticle} has been deployed
     * @return a future that completes when this verticle serves the node and has advertised its address. It fails if
     *     {@code started} fails, or if the verticle has stopped by then
     */
    public Future<Void> serveAfter(Future<?> started) {
        nodeStarted = started;
        return serving.future();
    }

    /**
     * Binds the HTTP port and starts tracking the cluster.
     *
     * @return a future that completes when the port is bound and, if a node is already running, its snapshot is
     *     available. If binding fails, the one-line message names the host and port. Beyond the loopback, it fails
     *     with an {@link IllegalArgumentException} if {@linkplain GossipWebOptions#setHost the server would be unprotected}
     */
    @Override
    public Future<?> start() {
        DeploymentSettings named =
                DeploymentSettings.in(config(), Environment.of(vertx).settings());
        if (named != null) {
            deployment = named;
            return Workers.IO
                    .call(vertx, () -> DeploymentConfig.options(vertx, named, givenOptions))
                    .compose(this::startWith);
        }
        if (givenOptions != null) {
            return startWith(givenOptions);
        }
        return DeploymentConfig.options(vertx, config()).compose(this::startWith);
    }

    private Future<?> startWith(GossipWebOptions options) {
        return readSettings(options).compose(read -> startChecked(options)).onFailure(failure -> release());
    }

    private Future<?> readSettings(GossipWebOptions options) {
        demanded = Stream.ofNullable(options.settings).toList();
        boolean hasOnlyVariables =
                options.settings == null && !(this instanceof OwnSettings) && ProcessAccess.hasVariables(vertx);
        HttpSettings settings = hasOnlyVariables ? HttpSettings.none() : options.settings;
        return readProtections(options)
                .compose(read -> settings == null
                        ? Future.succeededFuture()
                        : Workers.IO
                                .call(vertx, () -> new ProcessAccess(vertx, settings, options))
                                .map(files -> access = files));
    }

    /** The settings that came with the options may be those of another process, so this one's take precedence. */
    private Future<?> readProtections(GossipWebOptions options) {
        ProcessSettings process = Environment.of(vertx).settings();
        HttpExposure exposure = exposure(options);
        // On the loopback, the member itself warns about HTTP settings that nobody has read.
        if (!exposure.isExposed() || process.isClaimed() || this instanceof OwnSettings) {
            return Future.succeededFuture();
        }
        HttpSettings settings = options.settings;
        return Workers.IO
                .call(vertx, () -> {
                    List<HttpSettings> named = HttpSettings.namedBy(process, deployment);
                    if (settings != null) {
                        named.forEach(
                                one -> exposure.requireSettings(one.tokenFilesReplacedBy(settings), DROPPED_REMEDY));
                    }
                    return named;
                })
                .map(named -> demanded = named.isEmpty() ? demanded : named);
    }

    private Future<?> startChecked(GossipWebOptions options) {
        ProcessAccess files = access;
        HttpExposure exposure = exposure(options);
        exposure.requireSettings(dropped(options), DROPPED_REMEDY);
        WebSecurityOptions own = (files == null ? options : files.effective(options)).getSecurity();
        exposure.requireTokens(
                own.isTokenRequired() || !own.getTokens().isEmpty(),
                files == null ? CODE_REMEDY : FILE_REMEDY,
                files == null ? "the address in GossipWebOptions" : files.addressSource(options));
        if (files == null) {
            return start(options);
        }
        files.review(options, DROPPED_REMEDY);
        return start(options)
                .recover(failure -> Future.failedFuture(
                        server == null && options.settings != null ? files.withSource(failure, options) : failure))
                .onSuccess(started -> files.watch(() -> {
                    apply(options()); // not by reconfigure, because a broken certificate must not delay a revocation
                    return Future.succeededFuture();
                }));
    }

    private HttpExposure exposure(GossipWebOptions options) {
        return HttpExposure.of(vertx, options.address());
    }

    private List<String> dropped(GossipWebOptions options) {
        return demanded.stream()
                .flatMap(settings -> settings.droppedBy(options).stream())
                .distinct()
                .toList();
    }

    private Future<?> start(GossipWebOptions options) {
        boolean choosesRegistry = registry == null && (givenOptions == null || options.settings != null);
        MeterRegistry ofVertx = choosesRegistry ? (MeterRegistry) VertxMeterRegistry.find(vertx) : null;
        GossipWebOptions effective = effective(options);
        enforced = effective.getSecurity();
        if (access == null && enforced.isTokenRequired() && enforced.getTokens().isEmpty()) {
            // Security options that were moved from ofProcess() to other options require a token, but lack the files.
            LOG.log(
                    Level.WARNING,
                    "The HTTP API refuses every token, because tokenRequired is set and its options have no tokens."
                            + " To use read-token-file or write-token-file, start from GossipWebOptions.ofProcess()");
        }
        WebApiRuntime webApi = new WebApiRuntime(
                vertx,
                effective,
                this::actualPort,
                new WebApiRuntime.Integration(
                        constraints, registry, choosesRegistry && hasMicrometer(), ofVertx, reloader, afterLeave));
        api = webApi;
        ProcessAccess files = access;
        SparePortAnnouncement spare = new SparePortAnnouncement(vertx, options);
        sparePort = spare;
        WebHttpServer listening =
                new WebHttpServer(vertx, options, (request, status) -> webApi.count(request, Optional.empty(), status));
        listener = listening;
        webApi.onNode(() -> {
            VertxLocalMemberRegistry.node(vertx, new GossipAddresses(options.getAddressPrefix()))
                    .ifPresent(node -> {
                        listening.reportTo(node);
                        if (files != null) {
                            files.reportTo(node);
                        }
                    });
            spare.announce(actualPort);
        });
        Future<HttpServer> binding = listening.listen(webApi.router(listening.connections()));
        return binding.onFailure(failure -> webApi.close()).compose(bound -> {
            server = bound;
            actualPort = bound.actualPort();
            currentOptions = new GossipWebOptions(options);
            webApi.constraints(constraints); // nodeOptions() may have been called during startup
            return track(webApi);
        });
    }

    private static boolean hasMicrometer() {
        try {
            return MeterRegistry.class.getModule() != null; // the literal loads the class without initializing it
        } catch (LinkageError withoutMicrometer) {
            return false;
        }
    }

    private Future<Void> track(WebApiRuntime webApi) {
        Future<?> awaited = nodeStarted;
        if (awaited == null) {
            return webApi.start();
        }
        awaited.onComplete(started -> context.runOnContext(ignored -> {
            if (started.failed()) {
                serving.fail(started.cause());
            } else if (currentOptions == null) {
                serving.fail(new IllegalStateException(NOT_RUNNING));
            } else {
                webApi.start().onComplete(serving);
            }
        }));
        return Future.succeededFuture();
    }

    /**
     * Stops accepting connections, waits up to 2 s for responses in progress, and closes all connections.
     *
     * @return a future that completes when the port is released
     */
    @Override
    public Future<?> stop() {
        currentOptions = null;
        if (access != null) {
            access.close();
        }
        if (sparePort != null) {
            sparePort.withdraw();
        }
        WebApiRuntime webApi = api;
        HttpServer bound = server;
        Future<Void> apiClosed = webApi == null ? Future.succeededFuture() : webApi.close();
        Future<Void> closed =
                bound == null ? Future.succeededFuture() : bound.shutdown(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
        return Future.join(apiClosed, closed)
                .<Void>mapEmpty()
                .onComplete(done -> release())
                .onComplete(termination);
    }

    private void release() {
        if (listener != null) {
            listener.stopWatching();
            listener.releasePort();
        }
    }

    /**
     * Reloads the TLS certificate and key now, instead of when their files have been renamed into place or have not
     * changed for ten seconds. New connections use the new certificate; the listener and open connections are
     * unaffected. May be called from any thread.
     *
     * @return whether the certificate or key changed. The future fails, and nothing changes, if the files are unusable
     *     or TLS is not configured
     */
    public Future<Boolean> reloadTls() {
        if (currentOptions == null) {
            return Future.failedFuture(new IllegalStateException(NOT_RUNNING));
        }
        Promise<Boolean> reloaded = Promise.promise();
        context.runOnContext(ignored -> {
            WebHttpServer listening = listener;
            Future<Boolean> result = listening == null
                    ? Future.failedFuture(new IllegalStateException(NOT_RUNNING))
                    : listening.reloadTls();
            result.onComplete(reloaded);
        });
        return reloaded.future();
    }

    /**
     * Applies new options without closing the listener or any connection. Tokens, allowed hosts, origins, limits and
     * the TLS files can change; the files are read immediately. All options are validated before any is applied.
     * Options that require a restart keep their current values and are listed in the result.
     *
     * <p>When the tokens change, all event streams end, so that clients must authenticate again when they reconnect.
     * Beyond the loopback, removing the last token locks everybody out. A change of only the tokens applies even if
     * the TLS files have become unusable, which is then the problem {@code reload_rejected}. May be called from any thread.
     *
     * @param wanted the complete new options, including unchanged ones; they are copied
     * @return the options that were applied and those that require a restart, named as in
     *     {@link GossipWebOptions#toJson()}, with the prefix {@code security.} for security options. The future fails,
     *     and nothing changes, if the certificate is unusable at any other change, the verticle has not started, or it
     *     listens beyond the loopback and the options drop a protection that the settings of the process name
     */
    public Future<Reconfiguration> reconfigure(GossipWebOptions wanted) {
        GossipWebOptions copy = new GossipWebOptions(wanted);
        if (currentOptions == null) {
            return Future.failedFuture(new IllegalStateException(NOT_RUNNING));
        }
        Promise<Reconfiguration> changed = Promise.promise();
        context.runOnContext(ignored -> {
            pendingChange = pendingChange.transform(before -> change(copy));
            pendingChange.onComplete(changed);
        });
        return changed.future();
    }

    private Future<Reconfiguration> change(GossipWebOptions wanted) {
        GossipWebOptions current = currentOptions;
        if (current == null) {
            return Future.failedFuture(new IllegalStateException(STOPPED));
        }
        WebReconfigurationPlan plan = WebReconfigurationPlan.of(current, wanted);
        GossipWebOptions options = plan.options();
        exposure(options).requireSettings(dropped(options), DROPPED_REMEDY);
        return Objects.requireNonNull(listener)
                .reconfigure(options.getSecurity())
                // An unusable certificate is reported by its reloader, and must not delay a revocation.
                .recover(
                        unusable -> plan.changesOnlyTokens() ? Future.succeededFuture() : Future.failedFuture(unusable))
                .map(listening -> {
                    if (currentOptions == null) { // stopped while the TLS files were being read
                        throw new IllegalStateException(STOPPED);
                    }
                    currentOptions = options;
                    apply(options);
                    return plan.outcome();
                });
    }

    private void apply(GossipWebOptions options) {
        if (access != null) {
            access.review(options, DROPPED_REMEDY);
        }
        GossipWebOptions effective = effective(options);
        WebSecurityOptions before = enforced;
        enforced = effective.getSecurity();
        WebApiRuntime webApi = Objects.requireNonNull(api);
        webApi.reconfigure(effective);
        if (!before.getTokens().equals(enforced.getTokens())
                || before.isTokenRequired() != enforced.isTokenRequired()) {
            webApi.endStreams("the tokens have changed; reconnect with a current token");
        }
    }

    private GossipWebOptions effective(GossipWebOptions options) {
        GossipWebOptions effective = access == null ? new GossipWebOptions(options) : access.effective(options);
        if (exposure(options).isExposed()) {
            effective.getSecurity().setTokenRequired(true); // so that no change of the tokens opens the server
        }
        return effective;
    }

    /**
     * Returns the options that are in effect. May be called from any thread.
     *
     * @return a copy
     * @throws IllegalStateException if the verticle is not running
     */
    public GossipWebOptions options() {
        GossipWebOptions options = currentOptions;
        if (options == null) {
            throw new IllegalStateException(NOT_RUNNING);
        }
        return new GossipWebOptions(options);
    }

    /** Returns the bound TCP port, or -1 before the verticle has started. May be called from any thread. */
    public int actualPort() {
        return actualPort;
    }

    /** Returns a future that completes when a started verticle has stopped. */
    Future<Void> termination() {
        return termination.future();
    }

    /** Returns the API implementation, or null before the verticle has started. */
    @Nullable
    WebApiRuntime api() {
        return api;
    }
}
