/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessageCodec;
import io.gossip.consistent.internal.simulation.TestSettings;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MalformedRaftMessageIT {
    private static final NodeIdentity SENDER = new NodeIdentity("sender", 1, GossipAddress.parse("127.0.0.1:1"));
    private static final byte[] VALID =
            ConsistentDataMessageCodec.write(new ConsistentDataMessage.LockGranted(1, 2, 3));

    private final Vertx vertx = Vertx.vertx();
    private final CapturedWarnings warnings = new CapturedWarnings("io.gossip.consistent");

    @AfterEach
    void close() {
        warnings.close();
        Waiting.result(vertx.close());
    }

    static Stream<Arguments> malformed() {
        return Stream.of(
                Arguments.of(Arrays.copyOf(VALID, VALID.length - 1), "it is truncated"),
                Arguments.of(Arrays.copyOf(VALID, VALID.length + 2), "it has extra bytes at its end"),
                Arguments.of(new byte[] {99}, "it has the unknown type code 99"),
                // A value is read as the length of a text, so that number must not be logged.
                Arguments.of("\bäöü!".getBytes(StandardCharsets.UTF_8), "it has a number out of range"));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void warnsOnceWithTheSenderAndTheCause(byte[] message, String cause) {
        assertThat(warningsAfter(List.of(message, message, message)))
                .singleElement()
                .asString()
                .startsWith("Dropped a malformed Raft message from " + SENDER + ": " + cause + ". Check");
    }

    @Test
    void doesNotWarnAboutAValidMessage() {
        assertThat(warningsAfter(List.of(VALID))).isEmpty();
    }

    private List<String> warningsAfter(List<byte[]> messages) {
        GossipNode node = Waiting.result(GossipNode.start(
                vertx, new GossipNodeOptions().setListenAddress("127.0.0.1:0").setExpectedMembers(3)));
        GossipRaftMemberEnvironment runner =
                Waiting.result(GossipRaftMemberEnvironment.join(node, TestSettings.of(3, 5_000, 100)));
        Waiting.result(node.withState(access -> {
            messages.forEach(message -> runner.received(SENDER, message));
            return true;
        }));
        return warnings.lines().stream()
                .filter(line -> line.contains("malformed"))
                .toList();
    }
}
