/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Floods a member that has a small heap with bad datagrams, and checks that it stays up, keeps responding and keeps its
 * peers. {@code -Dgossip.hostile.datagrams=N} and {@code -Dgossip.hostile.seconds=S} limit the flood.
 */
@Timeout(600)
@Tag("long")
final class HostileTrafficIT {
    private static final int DATAGRAMS = Integer.getInteger("gossip.hostile.datagrams", 1_000_000);

    /** Limits the duration, so that a slow machine sends fewer datagrams instead of taking longer. */
    private static final int MAX_SECONDS = Integer.getInteger("gossip.hostile.seconds", 8);

    /** A rate limit that lets the member receive most of the datagrams, or 0 for no limit. */
    private static final int PER_SECOND = Integer.getInteger("gossip.hostile.perSecond", 0);

    private static final long RANDOM_SEED = Long.getLong("gossip.randomSeed", 20_261_121);

    private static final List<String> JVM_OPTIONS =
            List.of(System.getProperty("gossip.hostile.jvm", "-Xmx64m").split(" "));

    /**
     * More source addresses than a member tracks for log suppression, so that logging once per address is not enough.
     */
    private static final int SOCKETS = 300;

    /** Unverified members may take up a quarter of the maximum number of members. */
    private static final int MAX_UNVERIFIED_MEMBERS = 2_500;

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(90);
    private static final Set<String> REAL = Set.of("attacked", "second", "third");

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(60)).build();

    /** A member in a child JVM that has default options, except for the heap size. */
    private record Member(GossipProcess process, NodeIdentity identity, String url) implements AutoCloseable {
        static Member start(String id, String... more) {
            List<String> args = new ArrayList<>(List.of("node", "--node-id", id, "--generation", "1"));
            args.addAll(List.of("--listen-addr", "127.0.0.1:0", "--gossip-interval", "100ms"));
            args.addAll(List.of(more));
            GossipProcess process =
                    GossipProcess.start(JVM_OPTIONS, Map.of("LC_ALL", "C"), args.toArray(String[]::new));
            GossipAddress address = GossipAddress.parse(process.awaitOut("gossip +udp://(\\S+)"));
            return new Member(process, new NodeIdentity(id, 1, address), process.awaitOut("(http://\\S+/)$"));
        }

        GossipAddress address() {
            return identity.gossipAddress();
        }

        @Override
        public void close() {
            process.close();
        }
    }

    /** One observation of the attacked member during the flood. */
    private record Sample(long atMillis, int status, long tookMillis, long realLive, int live, int listed) {}

    @Test
    void memberWithSmallHeapSurvivesFloodOfBadDatagrams() throws Exception {
        System.out.println("HostileTrafficIT: random seed " + RANDOM_SEED + ", " + DATAGRAMS + " datagrams");
        try (Member first = Member.start("attacked");
                Member second = Member.start("second", "--seed", first.address().toString());
                Member third = Member.start("third", "--seed", first.address().toString())) {
            for (Member member : List.of(first, second, third)) {
                await(member, json -> liveIds(json).containsAll(REAL));
            }

            List<Sample> samples = floodAndSample(first, List.of(first, second, third));

            assertThat(first.process.handle().isAlive()).isTrue();
            assertThat(samples).allSatisfy(sample -> assertThat(sample.status()).isEqualTo(200));
            long recovered = System.nanoTime();
            for (Member member : List.of(first, second, third)) {
                JsonNode state = await(member, json -> liveIds(json).containsAll(REAL));
                assertThat(liveIds(state)).hasSizeLessThanOrEqualTo(REAL.size() + MAX_UNVERIFIED_MEMBERS);
                assertThat(forged(state)).isEmpty();
            }
            System.out.printf("  all live again after %d ms%n", millisSince(recovered));
            assertThat(get(first.url + "set_kv?key=after&value=flood").statusCode())
                    .isEqualTo(200);
            for (Member member : List.of(second, third)) {
                await(
                        member,
                        json -> node(json, "attacked")
                                .at("/key_values/after/value")
                                .asText()
                                .equals("flood"));
            }
            first.process.terminate();
            assertThat(first.process.exitStatus()).isZero();
            checkLog(first.process.err(), samples);
        }
    }

    private static void checkLog(String err, List<Sample> samples) {
        List<String> lines = err.lines().toList();
        System.out.printf("  log: %d lines%n", lines.size());
        assertThat(err).doesNotContain("OutOfMemory").doesNotContain("\tat ").doesNotContain("Exception");
        long seconds = samples.isEmpty() ? 0 : samples.get(samples.size() - 1).atMillis() / 1_000;
        // The log allows one line per kind of error every ten seconds, for about twenty kinds, and thirty lines per
        // minute about members.
        assertThat(lines).hasSizeLessThan((int) (25 * (2 + seconds / 10) + 30 * (2 + seconds / 60)));
    }

    private List<Sample> floodAndSample(Member target, List<Member> victims) throws Exception {
        ConcurrentLinkedQueue<Sample> samples = new ConcurrentLinkedQueue<>();
        HostileDatagrams datagrams = new HostileDatagrams(
                RANDOM_SEED, victims.stream().map(m -> m.identity).toList());
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
        long begin = System.nanoTime();
        try {
            ScheduledFuture<?> sampling =
                    sampler.scheduleWithFixedDelay(() -> samples.add(sample(target, begin)), 0, 1, TimeUnit.SECONDS);
            int sent = flood(target.address(), datagrams);
            long took = millisSince(begin);
            assertThat(sampling.isDone()).isFalse();
            long drops = drops(target.address().port());
            System.out.printf(
                    "  sent %d in %d ms: %d/s; dropped by the kernel: %d%n", sent, took, sent * 1_000L / took, drops);
        } finally {
            sampler.shutdown();
            assertThat(sampler.awaitTermination(120, TimeUnit.SECONDS)).isTrue();
        }
        System.out.printf(
                "  %d samples: slowest %d ms, real members live at least %d of %d, live at most %d, listed at most %d%n",
                samples.size(),
                max(samples, Sample::tookMillis),
                -max(samples, sample -> -sample.realLive()),
                REAL.size(),
                max(samples, Sample::live),
                max(samples, Sample::listed));
        System.out.println("  " + memory(target.process.handle().pid()));
        return List.copyOf(samples);
    }

    private static long max(Collection<Sample> samples, ToLongFunction<Sample> number) {
        return samples.stream().mapToLong(number).max().orElse(0);
    }

    /** {@return the number of datagrams sent} */
    private static int flood(GossipAddress target, HostileDatagrams datagrams) throws IOException {
        InetSocketAddress to = new InetSocketAddress(target.host(), target.port());
        List<DatagramChannel> channels = new ArrayList<>();
        try {
            for (int i = 0; i < SOCKETS; i++) {
                channels.add(DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
            }
            ByteBuffer buffer = ByteBuffer.allocateDirect(65_507);
            long begin = System.nanoTime();
            int sent = 0;
            while (sent < DATAGRAMS && System.nanoTime() - begin < TimeUnit.SECONDS.toNanos(MAX_SECONDS)) {
                if (PER_SECOND > 0) {
                    long dueNanos = TimeUnit.SECONDS.toNanos(sent) / PER_SECOND;
                    LockSupport.parkNanos(dueNanos - (System.nanoTime() - begin));
                }
                byte[] datagram = datagrams.next();
                buffer.clear()
                        .put(datagram, 0, Math.min(datagram.length, buffer.capacity()))
                        .flip();
                channels.get(sent % SOCKETS).send(buffer, to);
                sent++;
            }
            return sent;
        } finally {
            for (DatagramChannel channel : channels) {
                channel.close();
            }
        }
    }

    private Sample sample(Member member, long begin) {
        long asked = System.nanoTime();
        try {
            HttpResponse<String> response = get(member.url);
            JsonNode json = new ObjectMapper().readTree(response.body());
            Set<String> live = liveIds(json);
            return new Sample(
                    millisSince(begin),
                    response.statusCode(),
                    millisSince(asked),
                    live.stream().filter(REAL::contains).count(),
                    live.size(),
                    json.at("/cluster_state/node_states").size());
        } catch (IOException e) {
            return new Sample(millisSince(begin), -1, millisSince(asked), 0, 0, 0);
        }
    }

    private JsonNode await(Member member, Predicate<JsonNode> wanted) throws IOException {
        long begin = System.nanoTime();
        JsonNode last = MissingNode.getInstance();
        while (System.nanoTime() - begin < RECOVERY_TIMEOUT.toNanos()) {
            last = new ObjectMapper().readTree(get(member.url).body());
            if (wanted.test(last)) {
                return last;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        throw new AssertionError(member.identity + " did not reach the expected state; live: " + liveIds(last));
    }

    private HttpResponse<String> get(String url) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(Duration.ofSeconds(60))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static Set<String> liveIds(JsonNode state) {
        Set<String> ids = new HashSet<>();
        state.path("live_nodes")
                .forEach(id -> ids.add(
                        id.isTextual() ? id.asText() : id.path("node_id").asText()));
        return ids;
    }

    private static JsonNode node(JsonNode state, String id) {
        for (JsonNode node : state.at("/cluster_state/node_states")) {
            if (node.at("/chitchat_id/node_id").asText().equals(id)) {
                return node;
            }
        }
        return state.path("absent");
    }

    private static Set<String> forged(JsonNode state) {
        return REAL.stream()
                .filter(id -> node(state, id).path("key_values").has(HostileDatagrams.FORGED_KEY))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the number of datagrams that the kernel dropped because the member was too slow, or -1 if it is unknown.
     */
    private static long drops(int port) throws IOException {
        Path table = Path.of("/proc/net/udp");
        if (!Files.exists(table)) {
            return -1;
        }
        String local = String.format(":%04X", port);
        return Files.readAllLines(table).stream()
                .map(line -> line.strip().split(" +"))
                .filter(columns -> columns[1].endsWith(local))
                .mapToLong(columns -> Long.parseLong(columns[columns.length - 1]))
                .findFirst()
                .orElse(-1);
    }

    private static String memory(long pid) throws IOException {
        Path status = Path.of("/proc", Long.toString(pid), "status");
        return Files.exists(status)
                ? Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("VmHWM") || line.startsWith("VmRSS"))
                        .collect(Collectors.joining(" "))
                : "";
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
