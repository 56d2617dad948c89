/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.common.internal.status.Health;
import io.gossip.common.internal.status.StorageAdmin;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.Objects;

/** The commands of a {@link MemberProcess} for its storage, and for the web sessions that tests of durability use. */
final class DurabilityCommands {
    enum Action {
        IS_DURABLE,
        LOG_INDEX,
        PROBLEMS,
        BACKUP,
        RESTORE,
        LOG_IN,
        LOG_OUT,
        USER
    }

    private DurabilityCommands() {}

    static Future<?> execute(Vertx vertx, GossipNode node, JsonObject command) {
        StorageAdmin storage = StorageAdmin.of(node).orElseThrow();
        String argument = command.getString("argument");
        return switch (Action.valueOf(command.getString("action"))) {
            case IS_DURABLE ->
                node.group()
                        .orElseThrow()
                        .status()
                        .map(status -> storage.latest().isDurable());
            case LOG_INDEX ->
                Future.succeededFuture(
                        Objects.requireNonNull(storage.latest().log()).index());
            case PROBLEMS -> Future.succeededFuture(Health.describe(Health.problems(node)));
            case BACKUP -> storage.backup();
            case RESTORE -> storage.restore(argument).mapEmpty();
            case LOG_IN -> logIn(sessions(vertx), argument);
            case LOG_OUT -> sessions(vertx).delete(argument);
            case USER ->
                sessions(vertx).get(argument).map(session -> session == null ? "" : session.<String>get("user"));
        };
    }

    private static Future<String> logIn(SessionStore sessions, String user) {
        Session session = sessions.createSession(86_400_000).put("user", user);
        return sessions.put(session).map(session.id());
    }

    private static SessionStore sessions(Vertx vertx) {
        return ClusteredSessionStore.create(vertx, "durable-sessions");
    }
}
