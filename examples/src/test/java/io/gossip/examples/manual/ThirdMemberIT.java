/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ConsistentData;
import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Runs the third member of {@code getting-started/migrating.md} as a real process. */
class ThirdMemberIT {
    static final class ThirdMember {
        private ThirdMember() {}

        public static void main(String[] arguments) {
            Vertx.builder()
                    .withClusterManager(new GossipClusterManager())
                    .buildClustered()
                    .onSuccess(ShutdownHook::install)
                    .onFailure(failure -> {
                        failure.printStackTrace();
                        System.exit(1);
                    });
        }
    }

    private static final class Program extends ChildProcess {
        Program(String name, String seed) {
            super(
                    name,
                    java(
                            List.of(
                                    "-Xmx128m",
                                    "-XX:TieredStopAtLevel=1",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    "-Dgossip.expected-members=3",
                                    "-Dgossip.cluster-id=third-member",
                                    "-Dgossip.gossip-addr=127.0.0.1:0",
                                    "-Dgossip.node-id=" + name,
                                    "-Dgossip.seed=" + seed),
                            ThirdMember.class,
                            List.of()),
                    ProcessBuilder.Redirect.INHERIT,
                    Duration.ofSeconds(Waiting.TIMEOUT_SECONDS));
        }
    }

    @Test
    void theSurvivorOfTwoKeepsItsMapsBesideAThirdMember() {
        GossipClusterManager manager = new GossipClusterManager(new GossipNodeOptions()
                .setExpectedMembers(3)
                .setClusterId("third-member")
                .setListenAddress("127.0.0.1:0"));
        Vertx survivor = result(Vertx.builder().withClusterManager(manager).buildClustered());
        String seed = Objects.requireNonNull(manager.node()).listenAddress().toString();
        Program lost = new Program("lost", seed);
        Program third = new Program("third", seed);
        try {
            Waiting.until(
                    survivor,
                    () -> ConsistentData.of(survivor)
                            .status()
                            .map(group -> group.voters().size() == 3));
            AsyncMap<String, String> stock = result(survivor.sharedData().getAsyncMap("stock"));
            result(stock.put("tea", "7"));

            lost.kill();

            assertThat(result(stock.replace("tea", "6"))).isEqualTo("7");
        } finally {
            lost.kill();
            third.kill();
            result(survivor.close());
        }
    }
}
