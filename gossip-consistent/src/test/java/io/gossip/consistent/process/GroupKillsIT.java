/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Five processes are killed, frozen and, with {@code -Dgossip.cuts=true}, cut in two; the next time when three living members vote, and
 * all count again.
 */
class GroupKillsIT {
    private static final int MEMBERS = 5;
    private static final long SECONDS = Long.getLong("gossip.killSeconds", 20);
    private static final boolean CUTS = Boolean.getBoolean("gossip.cuts");
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(120);

    private final Vertx vertx = Vertx.vertx();
    private final Results results = new Results();
    private final Switches switches = new Switches();
    private final List<Member> members = new ArrayList<>();
    private final List<String> seedNodes = new ArrayList<>();
    private int started;

    private static final class Member {
        final String nodeId;
        final Process process;
        final AtomicLong counts = new AtomicLong();
        final CountDownLatch isRead = new CountDownLatch(1);
        volatile List<String> voters = List.of();

        Member(String nodeId, Process process) {
            this.nodeId = nodeId;
            this.process = process;
        }
    }

    @AfterEach
    void endAll() throws IOException, InterruptedException {
        members.forEach(member -> member.process.destroyForcibly());
        vertx.close().await();
        switches.remove();
    }

    @Test
    void keepsItsWord() throws Exception {
        long randomSeed = Long.getLong("gossip.randomSeed", new Random().nextLong());
        System.out.println("random seed " + randomSeed);
        Random random = new Random(randomSeed);
        if (CUTS) {
            switches.build(MEMBERS);
            IntStream.range(0, MEMBERS).forEach(host -> seedNodes.add(Switches.address(host) + ":7280"));
        } else {
            GossipNodeOptions options =
                    new GossipNodeOptions().setListenAddress("127.0.0.1:0").setGossipIntervalMillis(200);
            seedNodes.add(
                    GossipNode.start(vertx, options).await().listenAddress().toString());
        }
        for (int host = 0; host < MEMBERS; host++) {
            members.add(start(host));
        }
        awaitProgress();

        Map<String, Integer> blows = new TreeMap<>();
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < TimeUnit.SECONDS.toNanos(SECONDS)) {
            int host = random.nextInt(MEMBERS);
            String blow = List.of("kill", "freeze", "cut").get(random.nextInt(CUTS ? 3 : 2));
            System.out.println(blow + " " + members.get(host).nodeId + ", voters " + members.get(host).voters);
            switch (blow) {
                case "kill" -> kill(host);
                case "freeze" -> freeze(members.get(host), random.nextInt(8_000));
                default -> cut(List.of(host, random.nextInt(MEMBERS)), random.nextInt(12_000));
            }
            blows.merge(blow, 1, Integer::sum);
            awaitProgress();
        }
        for (int host = 0; host < MEMBERS; host++) {
            end(members.get(host));
        }

        Set<String> broken = results.judge();
        System.out.println(blows + ": " + results.summary());
        assertThat(broken).isEmpty();
    }

    private void kill(int host) throws IOException, InterruptedException {
        end(members.get(host));
        members.set(host, start(host));
    }

    /** By its handle, since the process itself would drop the lines that are not read yet. */
    private void end(Member victim) throws InterruptedException {
        results.killed(victim.nodeId, System.nanoTime());
        victim.process.toHandle().destroyForcibly();
        victim.process.waitFor();
        victim.isRead.await();
    }

    private void freeze(Member victim, long millis) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        signal(victim, "STOP");
        TimeUnit.MILLISECONDS.sleep(millis);
        signal(victim, "CONT");
        results.slept(victim.nodeId, begin, System.nanoTime());
    }

    /** Excuses nobody: who is awake lets go of a lock long before its session ends. */
    private void cut(List<Integer> apart, long millis) throws IOException, InterruptedException {
        for (int host : apart) {
            switches.plug(host, true);
        }
        TimeUnit.MILLISECONDS.sleep(millis);
        for (int host : apart) {
            switches.plug(host, false);
        }
    }

    private Member start(int host) throws IOException {
        String nodeId = "m" + started++;
        List<String> command = new ArrayList<>(CUTS ? Switches.at(host) : List.of());
        command.addAll(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx96m",
                "-cp",
                System.getProperty("java.class.path"),
                GroupProcess.class.getName(),
                nodeId,
                CUTS ? seedNodes.get(host) : "127.0.0.1:0",
                Integer.toString(MEMBERS)));
        command.addAll(seedNodes);
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(new File("target/group-processes.log")))
                .start();
        Member member = new Member(nodeId, process);
        Thread reader = new Thread(() -> read(member), nodeId);
        reader.setDaemon(true);
        reader.start();
        return member;
    }

    private void read(Member member) {
        try (BufferedReader lines = member.process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("voters")) {
                    member.voters = List.of(line.split(" ", 3)[2].split(",", -1));
                } else {
                    results.add(member.nodeId, line);
                }
                member.counts.addAndGet(line.startsWith("count") ? 1 : 0);
            }
        } catch (IOException killed) {
            // in the middle of a line
        } finally {
            member.isRead.countDown();
        }
    }

    /** Waits until each member counts, and knows of three living voters. */
    private void awaitProgress() throws InterruptedException {
        long begin = System.nanoTime();
        for (Member member : members) {
            long before = member.counts.get();
            while (member.counts.get() < before + 3 || !isWhole(member.voters)) {
                assertThat(System.nanoTime() - begin)
                        .as("%s counts again with voters %s, after %s", member.nodeId, member.voters, results.highest())
                        .isLessThan(PATIENCE_NANOS);
                TimeUnit.MILLISECONDS.sleep(10);
            }
        }
    }

    private boolean isWhole(List<String> voters) {
        return voters.size() == 3
                && members.stream().map(member -> member.nodeId).toList().containsAll(voters);
    }

    private static void signal(Member member, String signal) throws IOException, InterruptedException {
        int status = new ProcessBuilder("kill", "-" + signal, Long.toString(member.process.pid()))
                .start()
                .waitFor();
        assertThat(status).isZero();
    }
}
