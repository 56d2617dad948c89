/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.testkit.CredentialFiles;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.security.SharedSecret;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests messaging between members with a shared secret, and inspects the bytes sent to the receiver. */
class SharedSecretIT {
    private static final String OLD = "0123456789abcdef0123456789abcdef";
    private static final String NEW = "fedcba9876543210fedcba9876543210";

    private final MessagingCluster cluster = new MessagingCluster();
    private final List<GossipNode> members = new ArrayList<>();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final List<String> delivered = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory = Path.of("unset");

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void switchesFromPlaintextToTlsAndSurvivesKeyRotation() throws IOException {
        Path file = Files.writeString(directory.resolve("secrets"), OLD + "\n" + NEW);
        int port = FreePorts.next();
        FaultyTcpRelay relay = new FaultyTcpRelay(cluster.vertx, port);
        relay.tap(bytes -> seen.add(bytes.toString(StandardCharsets.ISO_8859_1)));
        MessageNode sender = start("the-sender", file, MessagingCluster.longTimeoutOptions());
        MessageNode receiver = start(
                "the-receiver",
                file,
                MessagingCluster.longTimeoutOptions()
                        .setListenAddress("127.0.0.1:" + port)
                        .setAdvertiseAddress("127.0.0.1:" + relay.port()));
        receiver.incoming().handler(message -> delivered.add(message.payload().toString()));
        Waiting.until(
                () -> !sender.peers().current().isEmpty()
                        && !receiver.peers().current().isEmpty(),
                () -> "they meet");

        send(sender, "for everybody");
        for (PlainDatagrams plain : List.of(PlainDatagrams.ACCEPT, PlainDatagrams.REFUSE)) {
            members.forEach(
                    member -> Waiting.result(member.reconfigure(member.options().setPlain(plain))));
        }
        send(sender, "for members");
        int connections = relay.connections();
        CredentialFiles.write(file, NEW);
        for (GossipNode member : members) {
            Waiting.until(
                    () -> Waiting.result(
                                    member.withState(state -> state.getVersioned(member.self(), ReservedKeys.SECRETS)))
                            .orElseThrow()
                            .value()
                            .equals(SharedSecret.of(NEW).name()),
                    () -> "the old secret is gone");
        }
        send(sender, "for members, on the same connection");
        assertThat(relay.connections()).isEqualTo(connections);
        relay.cut();
        send(sender, "for members, on another");

        assertThat(delivered).hasSize(4).doesNotHaveDuplicates();
        assertThat(String.join("", seen)).contains("for everybody").doesNotContain("for members");
        Waiting.result(receiver.close());
    }

    private MessageNode start(String name, Path file, MessagingOptions options) {
        members.add(cluster.gossip(
                name, gossip -> gossip.setSecretFile(file.toString()).setPlain(PlainDatagrams.SEND)));
        return Waiting.result(MessageNode.join(cluster.vertx, name, options, null, ChannelMetrics.NONE));
    }

    private static void send(MessageNode sender, String text) {
        Waiting.result(sender.direct("the-receiver", Buffer.buffer(text)));
    }
}
