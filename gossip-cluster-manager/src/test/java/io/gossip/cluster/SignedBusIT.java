/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.signature.TrustedSigner;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.security.IdentityKeyFile;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With signed state, the cluster manager uses only the consumers and entries of trusted signers. */
@Timeout(600)
final class SignedBusIT {
    private final List<Vertx> running = new ArrayList<>();

    @AfterEach
    void closeAll() {
        running.forEach(vertx -> vertx.close().await());
    }

    private static GossipNodeOptions options() {
        return new GossipNodeOptions().setListenAddress("127.0.0.1:0").setPhiThreshold(1_000);
    }

    private Vertx start(GossipClusterManager manager) {
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        running.add(vertx);
        return vertx;
    }

    private static AsyncMap<String, String> map(Vertx vertx) {
        return vertx.sharedData().<String, String>getAsyncMap("m").await();
    }

    @Test
    void ignoresTheConsumersAndEntriesOfUnsignedMembers(@TempDir Path directory) throws IOException {
        Path key = directory.resolve("identity.pem");
        IdentityKeyFile.create(key);
        List<String> signers = List.of(
                TrustedSigner.of(IdentityKeyFile.read(key).key().getPublic()).publicKey());
        GossipNodeOptions signing = options().setIdentityKey(key.toString()).setTrustedSigners(signers);
        String seedNode = "127.0.0.1:" + FreePorts.next();
        // Beside the signed members, it has no majority and cannot write.
        GossipClusterManager earlyWriter = new GossipClusterManager(options().addSeedNode(seedNode));
        map(start(earlyWriter)).put("unsigned", "here").await();
        GossipClusterManager manager =
                new GossipClusterManager(new GossipNodeOptions(signing).setListenAddress(seedNode));
        Vertx reader = start(manager);
        Vertx signed = start(new GossipClusterManager(signing.addSeedNode(seedNode)));
        GossipClusterManager ignored = new GossipClusterManager(options().addSeedNode(seedNode));
        Vertx unsigned = start(ignored);
        assertThat(ClusterManagers.status(ignored).isUp()).isFalse();

        Map.of("signed", signed, "unsigned", unsigned).forEach((name, vertx) -> {
            vertx.eventBus()
                    .consumer(name, message -> message.reply(name))
                    .completion()
                    .await();
        });
        map(signed).put("signed", "here").await();
        while (map(reader).get("signed").await() == null
                || manager.getNodes().size() < 2
                || !earlyWriter.getNodes().contains(manager.getNodeId())
                || ClusterManagers.status(earlyWriter).isUp()) {
            reader.timer(10).await();
        }

        assertThat(reader.eventBus().request("signed", "").await().body()).isEqualTo("signed");
        assertThatThrownBy(() -> reader.eventBus().request("unsigned", "").await())
                .hasMessageContaining("No handlers");
        assertThat(map(reader).keys().await()).containsExactly("signed");
        assertThat(manager.getNodes()).hasSize(2);

        GossipNode node = Objects.requireNonNull(manager.node());
        List<String> onlyItself = List.of(signers.get(0) + "@" + node.self().nodeId());
        node.reconfigure(node.options().setTrustedSigners(onlyItself)).await();
        while (manager.getNodes().size() > 1) {
            reader.timer(10).await();
        }
        assertThat(manager.getNodes()).containsExactly(manager.getNodeId());
    }
}
