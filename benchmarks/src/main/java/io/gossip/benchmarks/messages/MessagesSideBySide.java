/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.messages;

import com.sun.management.OperatingSystemMXBean;
import io.vertx.core.buffer.Buffer;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Compares the throughput and latency of direct messages with those of the clustered event bus, with ten nodes in one
 * process. The sides alternate, so that changes in the machine's speed affect both. Latency runs from the send to the
 * receiver's handler, and CPU time is that of the whole process per received message. The first round is a warm-up.
 *
 * <p>{@code benchmarks/record messages} runs it.
 */
public final class MessagesSideBySide {
    private static final int NODES = 10;
    private static final int WINDOW = 256;
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final int[] PAYLOAD_BYTES = {100, 10_000};

    private MessagesSideBySide() {}

    /**
     * Prints one line per measurement, and then a Markdown table of the medians.
     *
     * @param args the number of rounds (default: 3)
     */
    public static void main(String[] args) {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        System.out.printf(
                "%-24s %-10s %8s %12s %10s %10s %10s%n",
                "system", "mode", "bytes", "messages/s", "p50 us", "p99 us", "cpu us");
        try (MessagingSystem ours = new GossipMessaging(NODES);
                MessagingSystem theirs = new HazelcastEventBus(NODES)) {
            List<Meter> columns = List.of(new Meter(ours), new Meter(theirs));
            List<Meter> meters = new ArrayList<>(columns);
            for (int round = 0; round <= rounds; round++) {
                boolean warmsUp = round == 0;
                for (int bytes : PAYLOAD_BYTES) {
                    meters.forEach(meter -> meter.run(false, bytes, warmsUp));
                    meters.forEach(meter -> meter.run(true, bytes, warmsUp));
                }
                Collections.reverse(meters); // The side that runs second finds a warmer machine.
            }
            printMedians(columns.get(0), columns.get(1));
        }
        System.exit(0); // Hazelcast leaves threads running.
    }

    private static void printMedians(Meter ours, Meter theirs) {
        System.out.printf("%n| | %s | %s |%n| --- | --- | --- |%n", ours.system.name(), theirs.system.name());
        for (String row : ours.samples.keySet()) {
            System.out.println("| " + row + " | " + ours.median(row) + " | " + theirs.median(row) + " |");
        }
    }

    /** Sends messages through one system and measures their arrival. */
    private static final class Meter {
        private final MessagingSystem system;
        private final AtomicInteger arrived = new AtomicInteger();
        private final AtomicLong failures = new AtomicLong();
        private final Map<String, List<Double>> samples = new LinkedHashMap<>();
        private volatile long[] latencies = new long[0];

        Meter(MessagingSystem system) {
            this.system = system;
            system.onReceive(this::receive);
        }

        private void addSample(String row, double value) {
            samples.computeIfAbsent(row, first -> new ArrayList<>()).add(value);
        }

        String median(String row) {
            List<Double> sorted =
                    Objects.requireNonNull(samples.get(row)).stream().sorted().toList();
            double median = (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
            return String.format(Locale.ROOT, median < 100 ? "%.1f" : "%,.0f", median);
        }

        private void receive(Buffer payload) {
            long nanos = System.nanoTime() - payload.getLong(0);
            int at = arrived.getAndIncrement();
            long[] all = latencies;
            if (at < all.length) {
                all[at] = nanos;
            }
        }

        void run(boolean broadcast, int bytes, boolean warmsUp) {
            int messages = (bytes > 1_000 ? 10_000 : 40_000) / (broadcast ? 5 : 1);
            long cpu = PROCESS.getProcessCpuTime();
            long begin = System.nanoTime();
            send(broadcast, bytes, messages);
            double seconds = (System.nanoTime() - begin) / 1e9;
            cpu = PROCESS.getProcessCpuTime() - cpu;
            if (warmsUp) {
                return;
            }
            String workload = String.format(Locale.ROOT, "%s, %,d B: ", broadcast ? "broadcast" : "direct", bytes);
            addSample(workload + "messages per second", latencies.length / seconds);
            addSample(workload + "CPU time per message, µs", cpu / 1e3 / latencies.length);
            long[] sorted = latencies.clone();
            Arrays.sort(sorted);
            System.out.printf(
                    Locale.ROOT,
                    "%-24s %-10s %8d %12.0f %10d %10d %10.1f%s%n",
                    system.name(),
                    broadcast ? "broadcast" : "direct",
                    bytes,
                    sorted.length / seconds,
                    sorted[sorted.length / 2] / 1_000,
                    sorted[(int) (sorted.length * 0.99)] / 1_000,
                    cpu / 1e3 / sorted.length,
                    failures.get() > 0 ? " failures: " + failures.get() : "");
        }

        // Keeps at most a window of messages in flight. A message is complete when it is acknowledged, and an
        // unacknowledged broadcast when all receivers have it.
        private void send(boolean broadcast, int bytes, int messages) {
            int receivers = broadcast ? NODES - 1 : 1;
            latencies = new long[messages * receivers];
            arrived.set(0);
            Semaphore window = new Semaphore(WINDOW);
            for (int i = 0; i < messages; i++) {
                window.acquireUninterruptibly();
                int sent = i;
                while (broadcast && arrived.get() < (sent - WINDOW) * receivers) {
                    Thread.onSpinWait();
                }
                Buffer payload = Buffer.buffer(new byte[bytes]).setLong(0, System.nanoTime());
                (broadcast ? system.broadcast(payload) : system.direct(1 + i % (NODES - 1), payload))
                        .onComplete(done -> {
                            if (done.failed()) {
                                failures.incrementAndGet();
                            }
                            window.release();
                        });
            }
            Blocking.until(() -> arrived.get() >= latencies.length, "all messages have arrived");
        }
    }
}
