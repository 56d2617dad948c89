/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * An event bus member in its own process, which exits with its parent. For each request it prints the send time in
 * epoch milliseconds and the responder. For each command on standard input it prints a duration or an amount.
 */
public final class BusMember {
    /** The responder that is printed for a request without a response. */
    static final String NO_RESPONSE = "-";

    /** The prefix of the lines that report the result of a command. */
    static final String DONE = "done ";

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
        ProcessHandle.current().parent().ifPresent(BusMember::endWith);
        String host = args[1];
        Vertx vertx = Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost(host)))
                .withClusterManager(ManagerUnderTest.valueOf(args[0]).manager(host, args[2]))
                .buildClustered()
                .await();
        EventBus bus = vertx.eventBus();
        if (args[3].contains("serve")) {
            bus.consumer("service", request -> request.reply(host)).completion().await();
        }
        done(ManagementFactory.getRuntimeMXBean().getUptime());
        if (args[3].contains("ask")) {
            vertx.setPeriodic(PAUSE_MILLIS, timer -> ask(bus));
        }
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            execute(vertx, line.split(" ", -1));
        }
    }

    private static void endWith(ProcessHandle parent) {
        CompletableFuture<Void> unused =
                parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
    }

    private static void done(long amount) {
        System.out.println(DONE + amount);
    }

    private static void ask(EventBus bus) {
        long sent = System.currentTimeMillis();
        bus.<String>request("service", "", DELIVERY_OPTIONS)
                .map(Message::body)
                .otherwise(NO_RESPONSE)
                .onSuccess(responder -> System.out.println(sent + " " + responder));
    }

    private static void execute(Vertx vertx, String[] command) {
        long begin = System.nanoTime();
        switch (command[0]) {
            case "register-in-turn" -> {
                List<MessageConsumer<Object>> consumers = new ArrayList<>();
                for (int i = 0; i < Integer.parseInt(command[1]); i++) {
                    consumers.add(vertx.eventBus().consumer("in-turn." + i, message -> {}));
                    consumers.get(i).completion().await();
                }
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
                // Every round begins with the same consumers.
                Future.all(consumers.stream().map(MessageConsumer::unregister).toList())
                        .await();
                done(millis);
                return;
            }
            case "register-at-once" -> {
                List<Future<Void>> registered = new ArrayList<>();
                for (int i = 0; i < Integer.parseInt(command[1]); i++) {
                    registered.add(register(vertx, "at-once." + command[1] + "." + i));
                }
                Future.all(registered).await();
            }
            case "heap" -> {
                System.gc();
                done(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20);
                return;
            }
            case "leave" -> {
                vertx.close().await();
                done(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
                System.exit(0);
            }
            default -> throw new IllegalArgumentException("Unknown command: " + command[0]);
        }
        done(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
    }

    private static Future<Void> register(Vertx vertx, String address) {
        return vertx.eventBus().consumer(address, message -> {}).completion();
    }
}
