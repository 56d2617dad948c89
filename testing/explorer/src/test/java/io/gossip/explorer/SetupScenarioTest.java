/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.junit.internal.simulation.Timeline;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.peer.BestEffortPeerChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that members log configuration errors, and that a correct configuration causes no warning. */
class SetupScenarioTest {
    private static final String POD = "KUBERNETES_SERVICE_HOST";

    @Test
    void namesTheVariablesThatOptionsFromCodeIgnore() {
        List<String> warnings = Simulation.call(1, simulation -> {
            Host host = simulation
                    .addHost("a")
                    .setVariable("GOSSIP_SEED", "members:7280")
                    .setVariable("GOSSIP_SECRET_FILE", "hunter2")
                    .setVariable("GOSSIP_CLUSTER_ID", "shop");
            return warningsAfter(simulation, host.start(new GossipNodeOptions().setClusterId("shop")));
        });

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("GOSSIP_SEED", "GOSSIP_SECRET_FILE", "ofProcess()")
                .doesNotContain("GOSSIP_CLUSTER_ID", "hunter2");
    }

    @Test
    void warnsInAPodWithoutASeed() {
        List<String> warnings = Simulation.call(1, simulation -> {
            Host pod = simulation.addHost("a").setVariable(POD, "10.96.0.1");
            return warningsAfter(simulation, pod.start(new GossipNodeOptions()));
        });

        assertThat(warnings).singleElement().asString().contains("pod", "GOSSIP_SEED");
    }

    @Test
    void acceptsAPodWithASeedAndATestInAPod() {
        List<String> warnings = Simulation.call(1, simulation -> {
            Host pod = simulation.addHost("a").setVariable(POD, "10.96.0.1");
            pod.start(new GossipNodeOptions().setListenAddress("127.0.0.1:0"));
            return warningsAfter(simulation, pod.start(new GossipNodeOptions().addSeedNode(pod.gossipAddress())));
        });

        assertThat(warnings).noneMatch(warning -> warning.contains("pod"));
    }

    @Test
    void warnsAboutASlipInTheClusterIdAndKeepsIt() {
        Simulation.run(1, simulation -> {
            Member member = simulation.addHost("a").start(new GossipNodeOptions().setClusterId("shop # live"));

            assertThat(warningsAfter(simulation, member))
                    .singleElement()
                    .asString()
                    .contains("'shop # live'", "comment");
            assertThat(member.node())
                    .isNotNull()
                    .extracting(node -> node.options().getClusterId())
                    .isEqualTo("shop # live");
        });
    }

    @Test
    void localClustersWithDifferentIdsStayApartWithoutWarnings() {
        assertThat(warningsOfNeighbours(new GossipNodeOptions())).isEmpty();
    }

    @Test
    void localClustersWithOneSecretStayApartWithoutWarnings(@TempDir Path directory) throws IOException {
        assertThat(logOfNeighbours(withSecret(directory), withSecret(directory)))
                .filteredOn(entry -> entry.text().contains("compare the cluster ids"))
                .isNotEmpty()
                .allMatch(entry -> entry.level().equals(Level.INFO));
    }

    @Test
    void aDatagramFromALocalSeedWithAnotherIdCausesAWarning(@TempDir Path directory) throws IOException {
        GossipNodeOptions receiver = withSecret(directory).addSeedNode("127.0.0.1:10001");

        assertThat(warnings(logOfNeighbours(receiver, withSecret(directory))))
                .anyMatch(warning -> warning.contains("compare the cluster ids"));
    }

    @Test
    void withoutLocalDiscoveryAnotherIdCausesAWarning(@TempDir Path directory) throws IOException {
        assertThat(warnings(logOfNeighbours(withSecret(directory).setLocalDiscovery(false), withSecret(directory))))
                .anyMatch(warning -> warning.contains("compare the cluster ids"));
        assertThat(warnings(logOfNeighbours(new GossipNodeOptions().setLocalDiscovery(false), new GossipNodeOptions())))
                .anyMatch(warning -> warning.contains("'blog'"));
    }

    @Test
    void aLocalSeedWithAnotherIdStillCausesAWarning() {
        assertThat(warningsOfNeighbours(new GossipNodeOptions().addSeedNode("127.0.0.1:10000")))
                .anyMatch(warning -> warning.contains("rejected this node's cluster id 'blog'"));
    }

    @Test
    void theFirstMemberWarnsOnceThatItIsAlone(@TempDir Path directory) throws IOException {
        GossipNodeOptions options = withSecret(directory);
        List<String> warnings = Simulation.call(1, simulation -> {
            String absent = simulation.addHost("b").gossipAddress();
            return warningsAfter(simulation, simulation.addHost("a").start(options.addSeedNode(absent)));
        });

        assertThat(warnings)
                .filteredOn(warning -> warning.contains("seed"))
                .singleElement()
                .asString()
                .startsWith("ALONE");
    }

    /** TCP, TLS and the greeting take three round trips, which is more than the 2 s after which a silent connection is replaced. */
    @Test
    void messagesOnThePeerPortArriveAfterASlowHandshake(@TempDir Path directory) throws IOException {
        GossipNodeOptions options = withSecret(directory);
        Simulation.run(1, simulation -> {
            Host seed = simulation.addHost("a");
            Member sender = seed.startNode(options.addSeedNode(seed.gossipAddress()));
            Member receiver = simulation.addHost("b").startNode(options);
            List<byte[]> received = new ArrayList<>();
            BestEffortPeerChannel out = channel(simulation, sender, (from, message) -> {});
            int port = channel(simulation, receiver, (from, message) -> received.add(message))
                    .port();
            NodeIdentity target = Objects.requireNonNull(receiver.node()).self();
            simulation.network().delay(receiver.host(), Duration.ofMillis(390));

            for (int i = 0; i < 25; i++) {
                simulation.await(sender.call(vertx -> Objects.requireNonNull(sender.node())
                        .withState(access -> {
                            out.send(target, port, new byte[1]);
                            return true;
                        })));
                simulation.sleep(Duration.ofMillis(200));
            }

            assertThat(received).isNotEmpty();
        });
    }

    private static BestEffortPeerChannel channel(
            Simulation simulation, Member member, BestEffortPeerChannel.Receiver receiver) {
        simulation.await(member.ready());
        return simulation.await(member.call(
                vertx -> NodeInternals.of(Objects.requireNonNull(member.node())).openChannel(receiver)));
    }

    private static GossipNodeOptions withSecret(Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
        return new GossipNodeOptions().setSecretFile(secret.toString());
    }

    private static List<String> warningsOfNeighbours(GossipNodeOptions options) {
        return warnings(logOfNeighbours(options, options));
    }

    private static List<Timeline.Entry> logOfNeighbours(GossipNodeOptions first, GossipNodeOptions second) {
        return Simulation.call(1, simulation -> {
            Host laptop = simulation.addHost("laptop");
            Member shop = laptop.start(new GossipNodeOptions(first).setClusterId("shop"));
            simulation.await(shop.ready());
            Member blog = laptop.start(new GossipNodeOptions(second).setClusterId("blog"));
            List<Timeline.Entry> log = logAfter(simulation, blog);

            assertThat(shop.manager().getNodes()).hasSize(1);
            assertThat(blog.manager().getNodes()).hasSize(1);
            return log;
        });
    }

    private static List<String> warningsAfter(Simulation simulation, Member member) {
        return warnings(logAfter(simulation, member));
    }

    private static List<Timeline.Entry> logAfter(Simulation simulation, Member member) {
        simulation.await(member.ready());
        simulation.sleep(Duration.ofSeconds(30));
        return List.copyOf(simulation.timeline().entries());
    }

    private static List<String> warnings(List<Timeline.Entry> log) {
        return log.stream()
                .filter(entry -> entry.level().intValue() >= Level.WARNING.intValue())
                .map(Timeline.Entry::text)
                .toList();
    }
}
