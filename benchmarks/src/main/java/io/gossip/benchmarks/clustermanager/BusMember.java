/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An event bus member in its own process. For each request it reports the send time and the responder. The result of a
 * command is a duration in milliseconds, or an amount.
 */
public final class BusMember {
    private static final long PAUSE_MILLIS = 20;
    private static final DeliveryOptions DELIVERY_OPTIONS = new DeliveryOptions().setSendTimeout(1_000);

    private BusMember() {}

    /**
     * Runs a member.
     *
     * @param args the cluster manager, the member's host, the first member's host, and the role: {@code serve},
     *     {@code ask} or {@code serve+ask}
     * @throws IOException if commands cannot be read
     */
    public static void main(String[] args) throws IOException {
        String host = args[1];
        Vertx vertx = BenchmarkMember.join(ManagerUnderTest.valueOf(args[0]).manager(host, args[2]), host);
        EventBus bus = vertx.eventBus();
        if (args[3].contains("serve")) {
            bus.consumer("service", request -> request.reply(host)).completion().await();
        }
        long startMillis = ManagementFactory.getRuntimeMXBean().getUptime();
        if (args[3].contains("ask")) {
            vertx.setPeriodic(PAUSE_MILLIS, timer -> ask(bus));
        }
        BenchmarkMember.serve(startMillis, command -> execute(vertx, command));
    }

    /** Starts a member that joins through host 0, and does not wait for it. See {@link #main} for the role. */
    static MemberDriver start(
            Cluster<MemberDriver> cluster, Network network, ManagerUnderTest kind, int host, String role) {
        List<String> jvmOptions = List.of("-cp", System.getProperty("java.class.path"));
        List<String> arguments = List.of(kind.name(), network.address(host), network.address(0), role);
        return MemberDriver.start(cluster, network, host, jvmOptions, BusMember.class, arguments);
    }

    private static void ask(EventBus bus) {
        long sent = System.currentTimeMillis();
        bus.<String>request("service", "", DELIVERY_OPTIONS)
                .map(Message::body)
                .otherwise(BenchmarkMember.NO_RESPONSE)
                .onSuccess(responder -> BenchmarkMember.report(sent, responder));
    }

    private static long execute(Vertx vertx, JsonObject command) {
        int amount = command.getInteger("amount", 0);
        long begin = System.nanoTime();
        return switch (command.getString("command")) {
            case "register-in-turn" -> {
                List<MessageConsumer<Object>> consumers = new ArrayList<>();
                for (int i = 0; i < amount; i++) {
                    consumers.add(vertx.eventBus().consumer("in-turn." + i, message -> {}));
                    consumers.get(i).completion().await();
                }
                long millis = millisSince(begin);
                // Every round begins with the same consumers.
                Future.all(consumers.stream().map(MessageConsumer::unregister).toList())
                        .await();
                yield millis;
            }
            case "register-at-once" -> {
                List<Future<Void>> registered = new ArrayList<>();
                for (int i = 0; i < amount; i++) {
                    registered.add(register(vertx, "at-once." + amount + "." + i));
                }
                Future.all(registered).await();
                yield millisSince(begin);
            }
            case "heap" -> BenchmarkMember.heapMebibytes();
            case "leave" -> {
                vertx.close().await();
                yield millisSince(begin);
            }
            default -> throw new IllegalArgumentException("Unknown command: " + command);
        };
    }

    private static long millisSince(long beginNanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos);
    }

    private static Future<Void> register(Vertx vertx, String address) {
        return vertx.eventBus().consumer(address, message -> {}).completion();
    }
}
