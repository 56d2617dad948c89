/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;

/** A TCP proxy that can behave like a frozen member: it keeps its connections and accepts new ones, but passes no request on. */
final class FreezingProxy implements AutoCloseable {
    private final NetClient client;
    private final NetServer server;
    private volatile Promise<Void> thawed = Promise.promise();

    FreezingProxy(Vertx vertx, int targetPort) {
        thawed.complete();
        client = vertx.createNetClient();
        server = DashboardCluster.await(vertx.createNetServer()
                .connectHandler(browser -> relay(browser, client.connect(targetPort, "127.0.0.1")))
                .listen(0, "127.0.0.1"));
    }

    private void relay(NetSocket browser, Future<NetSocket> connected) {
        connected.onComplete(
                member -> member.handler(browser::write).closeHandler(closed -> browser.close()),
                failure -> browser.close());
        browser.handler(bytes -> thawed.future().compose(now -> connected).onSuccess(member -> member.write(bytes)));
        browser.closeHandler(closed -> connected.onSuccess(NetSocket::close));
    }

    int port() {
        return server.actualPort();
    }

    void freeze() {
        thawed = Promise.promise();
    }

    void thaw() {
        thawed.complete();
    }

    /** Ends all connections, like a member that is killed. */
    void kill() {
        DashboardCluster.await(Future.all(server.close(), client.close()));
    }

    @Override
    public void close() {
        kill();
    }
}
