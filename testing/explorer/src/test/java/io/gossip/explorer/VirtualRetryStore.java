/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import org.jspecify.annotations.Nullable;

/** Looks for an unknown session as vertx-web's handler does, but in virtual time. The handler reads the real clock. */
record VirtualRetryStore(Vertx vertx, SessionStore store) implements SessionStore {
    private static final long STEP_MILLIS = 5;

    @Override
    public Future<@Nullable Session> get(String id) {
        return get(id, 0);
    }

    private Future<@Nullable Session> get(String id, long waitedMillis) {
        return store.get(id)
                .compose(session -> session != null || waitedMillis >= store.retryTimeout()
                        ? Future.succeededFuture(session)
                        : vertx.timer(STEP_MILLIS).compose(later -> get(id, waitedMillis + STEP_MILLIS)));
    }

    @Override
    public long retryTimeout() {
        return 0;
    }

    @Override
    public SessionStore init(Vertx other, JsonObject options) {
        return this;
    }

    @Override
    public Session createSession(long timeoutMillis) {
        return store.createSession(timeoutMillis);
    }

    @Override
    public Session createSession(long timeoutMillis, int length) {
        return store.createSession(timeoutMillis, length);
    }

    @Override
    public Future<Void> delete(String id) {
        return store.delete(id);
    }

    @Override
    public Future<Void> put(Session session) {
        return store.put(session);
    }

    @Override
    public Future<Void> clear() {
        return store.clear();
    }

    @Override
    public Future<Integer> size() {
        return store.size();
    }

    @Override
    public void close() {
        store.close();
    }
}
