/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.SteadyRate;
import io.gossip.benchmarks.clustermanager.ClientServerCluster.Loss;
import io.gossip.testkit.Network;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.jar.JarFile;

/**
 * Compares the Vert.x event bus on gossip and on Hazelcast under faults. A client sends a request every 20 ms to a
 * service on two other members, and each fault is injected into a new cluster. It has the requirements of
 * {@link Network}.
 *
 * <p>{@code benchmarks/record event-bus} runs it.
 */
public final class BusSideBySide {
    /** Longer than Hazelcast's heartbeat timeout of one minute. */
    private static final long TIMEOUT_MILLIS = 90_000;

    private static final int WARM_UP_WINDOW = 10;
    private static final int MAX_WARM_UP_ROUNDS = 80;
    private static final int ROUNDS = 9;

    private final ComparisonTable table = new ComparisonTable();
    private final Network network;
    private long closeMillis;

    private BusSideBySide(Network network) {
        this.network = network;
    }

    /**
     * Runs all measurements and prints a Markdown table.
     *
     * @param args {@code GOSSIP} or {@code HAZELCAST}, to measure only that side
     * @throws IOException if the jar cannot be read
     */
    public static void main(String[] args) throws IOException {
        BusSideBySide run = new BusSideBySide(Network.loopback());
        for (ManagerUnderTest kind : args.length == 0
                ? ManagerUnderTest.values()
                : new ManagerUnderTest[] {ManagerUnderTest.valueOf(args[0])}) {
            run.measure(kind);
        }
        run.sizes();
        run.table.print();
    }

    private void measure(ManagerUnderTest kind) {
        List<Long> first = new ArrayList<>();
        List<Long> next = new ArrayList<>();
        List<Consumer<ClientServerCluster>> runs = List.of(
                trio -> registrations(trio, kind),
                trio -> crash(trio, kind),
                trio -> freeze(trio, kind),
                trio -> gracefulStop(trio, kind),
                trio -> rollingRestart(trio, kind),
                trio -> partition(trio, kind));
        for (Consumer<ClientServerCluster> run : runs) {
            try (ClientServerCluster trio = new ClientServerCluster(network, kind)) {
                first.add(trio.startMillis().get(0));
                next.addAll(trio.startMillis().subList(1, 3));
                run.accept(trio);
            }
        }
        put("start of the first member, JVM included", kind, seconds(median(first)));
        put("start of another member, JVM included", kind, seconds(median(next)));
        put("closing a member", kind, seconds(closeMillis));
    }

    private void put(String row, ManagerUnderTest kind, Object value) {
        table.put(row, kind, value);
    }

    static long median(List<Long> values) {
        Collections.sort(values);
        return values.get(values.size() / 2);
    }

    static String seconds(long millis) {
        return String.format(Locale.ROOT, millis < 1_000 ? "%.2f s" : "%.1f s", millis / 1e3);
    }

    private void registrations(ClientServerCluster trio, ManagerUnderTest kind) {
        MemberDriver client = trio.member(0);
        put("heap per member", kind, client.execute("heap") + " MiB");
        client.execute("register-in-turn", 100);
        put("500 registrations in turn, just after the start", kind, seconds(registerInTurn(client)));
        SteadyRate warmUp = new SteadyRate(WARM_UP_WINDOW);
        for (int round = 0; round < MAX_WARM_UP_ROUNDS && !warmUp.isSteady(); round++) {
            warmUp.add(1.0 / registerInTurn(client));
        }
        List<Long> millis = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            millis.add(registerInTurn(client));
        }
        put("500 registrations in turn, at a steady rate", kind, seconds(median(millis)));
        put("500 registrations at once", kind, seconds(client.execute("register-at-once", 500)));
        put("20,000 registrations at once", kind, seconds(client.execute("register-at-once", 20_000)));
        put("heap per member with these registrations", kind, client.execute("heap") + " MiB");
    }

    private static long registerInTurn(MemberDriver client) {
        return client.execute("register-in-turn", 500);
    }

    private void crash(ClientServerCluster trio, ManagerUnderTest kind) {
        put("requests lost: a server is killed", kind, trio.lossBy(trio.member(2)::kill, TIMEOUT_MILLIS));
    }

    private void freeze(ClientServerCluster trio, ManagerUnderTest kind) {
        Loss loss = trio.lossBy(trio.member(2)::freeze, TIMEOUT_MILLIS);
        put("requests lost: a server is frozen", kind, loss);
    }

    private void gracefulStop(ClientServerCluster trio, ManagerUnderTest kind) {
        put(
                "requests lost: a server leaves gracefully",
                kind,
                trio.lossBy(() -> closeMillis = trio.member(2).leave(), TIMEOUT_MILLIS));
    }

    private void rollingRestart(ClientServerCluster trio, ManagerUnderTest kind) {
        Loss loss = trio.lossBy(
                () -> {
                    for (int server = 1; server <= 2; server++) {
                        trio.member(server).leave();
                        trio.startAgain(server);
                    }
                },
                TIMEOUT_MILLIS);
        put("requests lost: rolling restart of both servers", kind, loss);
    }

    private void partition(ClientServerCluster trio, ManagerUnderTest kind) {
        put("requests lost: a server is partitioned", kind, trio.lossBy(() -> network.disconnect(2), TIMEOUT_MILLIS));
        long begin = System.currentTimeMillis();
        Loss loss = trio.lossBy(() -> network.reconnect(2), TIMEOUT_MILLIS);
        boolean isBack = trio.awaitResponsesFrom(
                Set.of(network.address(1), network.address(2)), begin + TIMEOUT_MILLIS - System.currentTimeMillis());
        long back = trio.member(0).requestsSince(begin).stream()
                .filter(request -> request.outcome().equals(network.address(2)))
                .mapToLong(request -> request.sentMillis() - begin)
                .min()
                .orElse(TIMEOUT_MILLIS);
        put("requests lost: the partition heals", kind, loss);
        put(
                "that server responds again",
                kind,
                isBack ? "after " + seconds(back) : "not within " + seconds(TIMEOUT_MILLIS));
    }

    /** Reports the compressed size of the classes that each side adds to Vert.x. */
    private void sizes() throws IOException {
        String row = "classes in addition to Vert.x, compressed";
        put(
                row,
                ManagerUnderTest.GOSSIP,
                size(name -> name.matches("io/gossip/(core|config|common|transport|cluster)/.*|io/airlift/.*")));
        put(row, ManagerUnderTest.HAZELCAST, size(name -> name.contains("hazelcast") && !name.startsWith("io/gossip")));
    }

    static String size(Predicate<String> belongs) throws IOException {
        String jar = System.getProperty("java.class.path").split(File.pathSeparator, -1)[0];
        try (JarFile file = new JarFile(jar)) {
            long bytes = file.stream()
                    .filter(entry -> belongs.test(entry.getName()))
                    .mapToLong(entry -> entry.getCompressedSize())
                    .sum();
            return String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
        }
    }
}
