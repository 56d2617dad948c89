/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.testkit.MemberProgram;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Objects;
import java.util.TreeMap;

/** The commands of a {@link MemberProgram} that sends and consumes publications and requests. It also runs on the jars of the previous release. */
public final class PauseProcess {
    private final GossipClusterManager manager =
            new GossipClusterManager(GossipNodeOptions.ofProcess().setListenAddress("127.0.0.1:0"));
    private final Vertx vertx = MemberProgram.join(manager, new VertxOptions().setEventLoopPoolSize(1));

    /** For each request without a reply, the time from the start of its series until it was sent. */
    private final TreeMap<Integer, Long> openMillis = new TreeMap<>();

    private int sent;
    private int received;

    private PauseProcess() {}

    /** Runs a member that is configured by system properties. */
    public static void main(String[] args) throws IOException {
        PauseProcess member = new PauseProcess();
        Context context = member.vertx.getOrCreateContext();
        MemberProgram.serve(
                JsonObject.of(
                        "address",
                        Objects.requireNonNull(member.manager.node())
                                .listenAddress()
                                .toString(),
                        "module",
                        GossipClusterManager.class.getModule().isNamed()),
                task -> context.runOnContext(now -> task.run()),
                command -> member.execute(command).map(done -> member.status()));
    }

    private Future<?> execute(JsonObject command) {
        return switch (command.getString("command")) {
            case "consume" ->
                Future.all(
                        vertx.eventBus().consumer("news", message -> received++).completion(),
                        vertx.eventBus()
                                .consumer("work", message -> message.reply(""))
                                .completion());
            case "send" -> Future.<Void>future(done -> send(System.nanoTime(), command.getInteger("millis"), done));
            case "status" -> Future.succeededFuture();
            default -> Future.failedFuture("Unknown command: " + command);
        };
    }

    private void send(long startNanos, int millis, Promise<Void> done) {
        long elapsedMillis = (System.nanoTime() - startNanos) / 1_000_000;
        if (elapsedMillis >= millis) {
            done.complete();
            return;
        }
        int number = ++sent;
        openMillis.put(number, elapsedMillis);
        vertx.eventBus().publish("news", number);
        vertx.eventBus()
                .request("work", number, new DeliveryOptions().setSendTimeout(300_000))
                .onSuccess(reply -> openMillis.remove(number));
        vertx.setTimer(20, timer -> send(startNanos, millis, done));
    }

    private JsonObject status() {
        return JsonObject.of("sent", sent, "received", received)
                .put("lastOpen", openMillis.isEmpty() ? 0 : openMillis.lastKey())
                .put(
                        "lastOpenMillis",
                        openMillis.isEmpty() ? 0 : openMillis.lastEntry().getValue());
    }
}
