/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Cluster;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.MemberJvm;
import io.gossip.testkit.Waiting;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real processes exit in several ways. {@code -Dgossip.drain.seconds} sets how long one of them drains. */
@Tag("slow")
class ExitHandoverIT {
    private static final int SIGTERM_STATUS = 143;

    private static final class Application extends MemberJvm {
        Application(String address, List<String> seeds, Path log) {
            super(
                    address,
                    command(
                            List.of(
                                    "-Xmx128m",
                                    "-Dgossip.cluster-id=exit-handover",
                                    "-Dgossip.expected-members=3",
                                    "-Dgossip.phi-threshold=1000",
                                    "-Dgossip.lock-lease=60s",
                                    "-Dgossip.gossip-addr=" + address,
                                    "-Dgossip.seed=" + String.join(",", seeds)),
                            System.getProperty("java.class.path"),
                            ExitProcess.class,
                            List.of()),
                    log,
                    Duration.ofSeconds(Waiting.TIMEOUT_SECONDS));
            listen(event -> {}, () -> {});
        }

        JsonObject read() {
            return call("read", new JsonObject());
        }

        void installHook() {
            call("hook", JsonObject.of("seconds", Integer.getInteger("gossip.drain.seconds", 1)));
        }

        void exitOnEventLoop() {
            var _ = send("exit", new JsonObject(), progress -> {});
        }
    }

    @Test
    void membersExitWithoutLosingTheQuorumOrWaitingForEachOther() {
        try (Cluster<Application> cluster = new Cluster<>("exit-handover", "exits")) {
            List<String> seeds = Stream.generate(() -> "127.0.0.1:" + FreePorts.next())
                    .limit(3)
                    .toList();
            List<Application> members = seeds.stream()
                    .map(address -> cluster.add("member", log -> new Application(address, seeds, log)))
                    .toList();
            members.forEach(Application::read);

            members.get(0).installHook();
            members.get(0).terminate();
            awaitExit(cluster, "A hook of the application", members.subList(0, 1), SIGTERM_STATUS);
            assertThat(members.get(0).log())
                    .content()
                    .contains("The application has drained")
                    .doesNotContain("may be lost");

            members.get(1).exitOnEventLoop();
            awaitExit(cluster, "System.exit on an event loop", members.subList(1, 2), 7);
            JsonObject data = members.get(2).read();
            assertThat(data.getInteger("sessions")).isPositive().isEqualTo(data.getInteger("rounds"));

            Application added = cluster.add("member", log -> new Application(seeds.get(0), seeds, log));
            assertThat(added.read()).isEqualTo(data);
            List<Application> all = List.of(members.get(2), added);
            all.forEach(Application::terminate);
            awaitExit(cluster, "SIGTERM to all members", all, SIGTERM_STATUS);
            assertThat(all)
                    .anySatisfy(
                            member -> assertThat(member.log()).content().contains("no reachable member that stays"));
        }
    }

    private static void awaitExit(Cluster<Application> cluster, String cause, List<Application> members, int status) {
        long startNanos = System.nanoTime();
        for (Application member : members) {
            assertThat(member.exitStatus()).isEqualTo(status);
            assertThat(member.log()).content().doesNotContain("did not confirm them in time");
        }
        cluster.report(cause + ": ended after " + (System.nanoTime() - startNanos) / 1_000_000 + " ms");
    }
}
