/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Builds a sub-router that serves the HTTP API and the dashboard on the application's own server:
 *
 * <pre>{@code
 * router.route("/gossip/*").subRouter(GossipRouter.builder(vertx)
 *         .allowedHosts("shop.example")
 *         .readers(WebAccess.tokens(token))
 *         .build());
 * }</pre>
 *
 * <p>It serves the member of a {@link io.gossip.eventbus.GossipVerticle}, which may run on the node of a cluster manager.
 * While that verticle is not running, reads get status 503.
 *
 * <p>The application's server may be public, so {@link #allowedHosts} and {@link #readers} have no defaults. The router
 * is read-only unless it has {@link #writers}, and never writes in response to GET. Unlike {@link GossipWebVerticle}, it
 * serves no metrics, sends no requests to other members and advertises no address. TLS, CORS, and the limits on
 * connections, idle time and headers are those of the application's server, whose default request line of 4 KiB limits
 * the length of keys. The router's own limits on bodies, slow clients, event streams and long polls still apply. The
 * dashboard's files, {@code /docs} and {@code /openapi.json} have no data of the cluster, and need no permission.
 *
 * <p><b>Threads:</b> the builder is not thread-safe. The router works on the context that built it, and accepts requests
 * from any thread.
 */
public final class GossipRouter {
    private static final long START_SECONDS = 5;

    private final Vertx vertx;
    private final GossipWebOptions options =
            new GossipWebOptions().setSecurity(new WebSecurityOptions().setHealthNeedsToken(true));
    private @Nullable WebAccess readers;
    private WebAccess writers = WebAccess.NOBODY;

    private GossipRouter(Vertx vertx) {
        this.vertx = Objects.requireNonNull(vertx, "vertx");
    }

    /**
     * {@return a builder without hosts, readers and writers}
     *
     * @param vertx the instance in which the member runs
     */
    public static GossipRouter builder(Vertx vertx) {
        return new GossipRouter(vertx);
    }

    /**
     * Sets the names by which clients address the application. Requests for other names get status 403, which prevents
     * DNS rebinding. IP addresses and {@code localhost} are always accepted, so this is no substitute for authentication.
     *
     * @param names one or more host names without ports; just {@code "localhost"} if the application has no name
     * @throws IllegalArgumentException if one is not a host name
     */
    public GossipRouter allowedHosts(String... names) {
        options.getSecurity().setAllowedHosts(List.of(names));
        return this;
    }

    /**
     * Sets who may read the state of the cluster, including the keys of all members, and the health checks.
     *
     * @param access the readers
     */
    public GossipRouter readers(WebAccess access) {
        readers = Objects.requireNonNull(access, "access");
        return this;
    }

    /**
     * Enables the routes that write keys and administer the member, which otherwise respond with status 405.
     *
     * @param access the writers, who may also read
     * @throws IllegalArgumentException if it is {@link WebAccess#anyone()}
     */
    public GossipRouter writers(WebAccess access) {
        if (access.isAnyone()) {
            throw new IllegalArgumentException(
                    "writers must be authenticated; use WebAccess.tokens or WebAccess.users instead of anyone");
        }
        writers = access;
        return this;
    }

    /**
     * Selects the member to serve, like {@link GossipWebOptions#setAddressPrefix}.
     *
     * @param prefix the address prefix of its verticle; the default is {@code gossip}
     * @throws IllegalArgumentException if the prefix is blank
     */
    public GossipRouter addressPrefix(String prefix) {
        options.setAddressPrefix(prefix);
        return this;
    }

    /**
     * Limits the open event streams of this router, like {@link GossipWebOptions#setMaxEventStreams}.
     *
     * @param max 0 to 1,000,000; the default is 1,000. Each open dashboard needs one
     * @throws IllegalArgumentException if the value is out of range
     */
    public GossipRouter maxEventStreams(int max) {
        options.setMaxEventStreams(max);
        return this;
    }

    /**
     * Limits the pending long polls of this router, like {@link GossipWebOptions#setMaxHeldAnswers}.
     *
     * @param max 0 to 1,000,000; the default is 1,000
     * @throws IllegalArgumentException if the value is out of range
     */
    public GossipRouter maxHeldAnswers(int max) {
        options.setMaxHeldAnswers(max);
        return this;
    }

    /**
     * Creates the router. It follows the member until the calling verticle is undeployed, or, if the caller is not a
     * verticle, until Vert.x is closed.
     *
     * <p>Several servers can share a router. Each router has its own limits and its own log of events. {@code
     * HttpServer.shutdown} waits for open event streams until its timeout. A client that reads too slowly loses its
     * connection, which over HTTP/2 also ends its other requests.
     *
     * <p>The application's failure handlers see the failures of its own handlers, and bodies that cannot be read. The
     * router sends its other errors itself. {@code GET /set_kv} and {@code /update_service} get status 405.
     *
     * <p>In a nested router, the path of the mount cannot have parameters, because Vert.x then reports a wrong mount
     * point, and requests get status 404. The service types and size limits in {@code /openapi.json}, and the limit of
     * the digest in {@code /api/v1/node}, are those of a member with default options.
     *
     * @return a router for {@link io.vertx.ext.web.Route#subRouter}, which responds to every request below its path
     * @throws IllegalStateException if the allowed hosts or the readers have not been set
     */
    public Router build() {
        WebApiRuntime api = new WebApiRuntime(vertx, new GossipWebOptions(options), policy());
        VertxContextAdapter context = VertxContextAdapter.current(vertx);
        Promise<Void> started = context.promise();
        // The first requests wait for the snapshot of a running member. It never arrives if the member stops just then.
        context.runOnContext(
                now -> api.start().timeout(START_SECONDS, TimeUnit.SECONDS).onComplete(started));
        context.addCloseHook(closed -> context.runOnContext(now -> api.close().onComplete(closed)));
        return api.subRouter(task -> started.future().onComplete(ready -> task.run()));
    }

    private MountAccessPolicy policy() {
        List<String> hosts = options.getSecurity().getAllowedHosts();
        if (hosts.isEmpty()) {
            throw new IllegalStateException("the router has no allowed hosts; call allowedHosts with the names by which"
                    + " clients address the application, or with \"localhost\"");
        }
        if (readers == null) {
            throw new IllegalStateException("the router has no readers; call readers with WebAccess.tokens,"
                    + " WebAccess.users or WebAccess.anyone");
        }
        return new MountAccessPolicy(hosts, readers, writers);
    }
}
