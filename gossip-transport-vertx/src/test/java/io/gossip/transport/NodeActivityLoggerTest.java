/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.core.wire.DecodeError;
import io.gossip.core.wire.Malformed;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.event.NodeActivityLogger;
import io.gossip.transport.internal.logging.RecordingLogger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeActivityLoggerTest {
    private static final NodeIdentity A = member("a");
    private static final NodeIdentity B = member("b");

    private final RecordingLogger logger = new RecordingLogger();
    private long nowNanos;
    private final NodeActivityLogger log = new NodeActivityLogger(logger, A, () -> nowNanos);

    @Test
    void logsMembershipChanges() {
        logger.level = Level.INFO;
        logEvents(
                new ClusterEvent.MemberJoined(B),
                new ClusterEvent.MemberAlive(B),
                new ClusterEvent.MemberDead(B, OptionalDouble.of(8.24)),
                new ClusterEvent.MemberAlive(B),
                new ClusterEvent.KeysChanged(B, true, 1, 0, List.of(set("k"))),
                new ClusterEvent.MemberLeft(B),
                new ClusterEvent.MemberRemoved(B));

        assertThat(logger.lines)
                .containsExactly(
                        "INFO a: b/7@127.0.0.1:1 joined, is alive",
                        "INFO a: b/7@127.0.0.1:1 is dead, phi 8.2",
                        "INFO a: b/7@127.0.0.1:1 is alive again",
                        "INFO a: b/7@127.0.0.1:1 was reset, its keys are fetched again",
                        "INFO a: b/7@127.0.0.1:1 left",
                        "INFO a: b/7@127.0.0.1:1 removed");
    }

    @Test
    void namesKeysWithoutTheirValues() {
        logEvents(new ClusterEvent.KeysChanged(
                A,
                false,
                2,
                0,
                List.of(set("color\nERROR"), new KeyChange("size", "secret", 2, KeyChange.Kind.DELETED))));

        assertThat(logger.lines).containsExactly("DEBUG a: set 'color ERROR', deleted 'size'");
    }

    @Test
    void doesNotNameKeysThatAreSecret() {
        logEvents(
                new ClusterEvent.KeysChanged(B, false, 1, 0, List.of(set("gossip:map/8/sessions/s1"))),
                new ClusterEvent.KeysChanged(B, false, 3, 0, List.of(set("gossip:bus/news"), set("color"))));

        assertThat(logger.lines).containsExactly("DEBUG a: b/7@127.0.0.1:1 set 'color'");
    }

    @Test
    void summarizesManyChangedKeys() {
        logEvents(new ClusterEvent.KeysChanged(
                A,
                false,
                300,
                0,
                IntStream.range(0, 300).mapToObj(i -> set("k" + i)).toList()));

        assertThat(logger.lines).singleElement().asString().contains(" 300 keys, among them: set 'k0', ", "'k19'");
    }

    @Test
    void advisesOnRejectedDatagramsAccordingToTheCause() {
        assertThat(rejection(DecodeError.SHORT_HEADER, 1)).contains("check which program");
        assertThat(rejection(DecodeError.SHORT_HEADER, 2)).contains("check which program");
        assertThat(rejection(DecodeError.BAD_MAGIC, 100)).contains("the same secret file");
        assertThat(rejection(DecodeError.STREAM_TOO_LARGE, 100)).contains("max-stream-bytes");
    }

    private static String rejection(DecodeError error, int bytes) {
        return NodeActivityLogger.text(new Effect.Refused(new Malformed(error, 0, "reason"), B.gossipAddress(), bytes));
    }

    @Test
    void logsOutgoingDatagramsAtTrace() {
        Effect send =
                new Effect.Send(new byte[12], B.gossipAddress(), Effect.Purpose.SEED, EngineStats.DatagramType.SYN);
        log.logStep(List.of(send));
        logger.level = Level.DEBUG;
        log.logStep(List.of(send));

        assertThat(logger.lines).containsExactly("TRACE a: SYN (seed) to 127.0.0.1:1, 12 bytes");
    }

    @Test
    void inventedMembersCannotFloodTheLog() {
        logger.level = Level.INFO;
        for (int i = 0; i < 5_000; i++) {
            NodeIdentity invented = member("s" + i);
            logEvents(new ClusterEvent.MemberJoined(invented), new ClusterEvent.MemberRemoved(invented));
        }
        assertThat(logger.lines).as("never live").isEmpty();

        for (int i = 0; i < 5_000; i++) {
            logEvents(new ClusterEvent.MemberAlive(member("s" + i)));
        }
        assertThat(logger.lines).hasSize(30).last().asString().contains("further changes");
        nowNanos += TimeUnit.MINUTES.toNanos(1);
        logEvents(new ClusterEvent.MemberAlive(B));
        assertThat(logger.lines).last().asString().contains(" b/7@");
    }

    @Test
    void runningNodeLogsItsActivity() {
        List<String> lines = new CopyOnWriteArrayList<>();
        Handler listener = new ListHandler(lines);
        Logger julLogger = Logger.getLogger(NodeActivityLogger.class.getName());
        julLogger.setLevel(java.util.logging.Level.ALL);
        julLogger.addHandler(listener);
        try (NodeFixture fixture = new NodeFixture(
                new InMemoryNetwork(TestRandom.create()).transport(), GossipAddress.parse("10.7.0.1:0"))) {
            GossipNode a = fixture.start("a");
            GossipNode b = fixture.start("b", a);
            fixture.untilAllSeeAll(a, b);
            Waiting.result(b.withState(state -> state.set("color", "secret")));
            Waiting.result(b.close());
            fixture.untilSees(a, b.self(), MemberState.LEFT);

            assertThat(lines)
                    .contains(
                            "a: started as " + a.self() + " in cluster 'default-cluster'",
                            "a: " + b.self() + " joined, is alive",
                            "b: set 'color'",
                            "a: " + b.self() + " left",
                            "b: stopped")
                    .anyMatch(line -> line.startsWith("b: SYN (seed) to " + a.listenAddress()))
                    .noneMatch(line -> line.contains("secret"));
        } finally {
            julLogger.removeHandler(listener);
            julLogger.setLevel(null);
        }
    }

    private static final class ListHandler extends Handler {
        private final List<String> lines;

        ListHandler(List<String> lines) {
            this.lines = lines;
        }

        @Override
        public void publish(LogRecord line) {
            lines.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    private void logEvents(ClusterEvent... events) {
        log.logStep(List.of(events).stream().<Effect>map(Effect.Changed::new).toList());
    }

    private static KeyChange set(String key) {
        return new KeyChange(key, "secret", 1, KeyChange.Kind.SET);
    }

    private static NodeIdentity member(String nodeId) {
        return new NodeIdentity(nodeId, 7, GossipAddress.parse("127.0.0.1:1"));
    }
}
