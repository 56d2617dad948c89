/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.UdpTransport;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A Java member in its own Vert.x instance. */
final class JavaPeer implements RunningMember {
    private static final long TIMEOUT_SECONDS = 120;

    private final Vertx vertx;
    private final GossipNode node;
    private CountDownLatch pause = new CountDownLatch(0);

    private JavaPeer(Vertx vertx, GossipNode node) {
        this.vertx = vertx;
        this.node = node;
    }

    static JavaPeer start(PeerOptions options) {
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setBlockedThreadCheckInterval(TimeUnit.HOURS.toMillis(1))); // pause() blocks deliberately
        GossipNodeOptions nodeOptions = new GossipNodeOptions()
                .setNodeId(options.nodeId)
                .setGeneration(options.generation)
                .setListenAddress(options.chooseAddress().toString())
                .setClusterId(options.clusterId)
                .setSeedNodes(options.seedNodes)
                .setProtocolVersion(options.auto ? ProtocolChoice.AUTO : ProtocolChoice.always(options.protocol))
                .setGossipIntervalMillis(options.interval.toMillis())
                .setInitialIntervalMillis(options.initialInterval.toMillis())
                .setTombstoneGraceMillis(options.tombstoneGrace.toMillis())
                .setDeadNodeGraceMillis(options.deadNodeGrace.toMillis())
                .setPhiThreshold(options.phiThreshold)
                .setReplyLimitBytes(options.replyLimitBytes)
                .setPauseTimeout(options.pauseTimeout)
                .setLifeLine(!options.pauseTimeout.isZero()); // chitchat has neither a life line nor a key for it
        return new JavaPeer(
                vertx, Waiting.result(GossipNode.start(vertx, nodeOptions, options.keyValues, new UdpTransport())));
    }

    @Override
    public NodeIdentity identity() {
        return node.self();
    }

    EngineStats stats() {
        return Waiting.result(node.stats());
    }

    /** {@return the protocol version in which it currently initiates handshakes} */
    ProtocolVersion initiates() {
        return Waiting.result(node.withState(ClusterAccess::protocolVersion));
    }

    /** {@return whether a peer's row in the member table meets a condition} */
    boolean sees(RunningMember peer, Predicate<Member> condition) {
        return Waiting.result(node.withState(state -> {
            Member row = NodeInternals.of(node).members().find(peer.identity());
            return row != null && condition.test(row);
        }));
    }

    /** Returns the members that left gracefully. */
    Set<NodeIdentity> left() {
        return Waiting.result(node.snapshot()).members().stream()
                .filter(member -> member.state() == MemberState.LEFT)
                .map(MemberSnapshot::identity)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public ObservedCluster view() {
        return ObservedCluster.of(Waiting.result(node.snapshot()));
    }

    @Override
    public StateFingerprint fingerprintOf(NodeIdentity member) {
        return Waiting.result(node.withState(state -> state.node(member)))
                .map(StateFingerprint::of)
                .orElse(StateFingerprint.NONE);
    }

    @Override
    public void set(String key, String value) {
        change(state -> state.set(key, value));
    }

    @Override
    public void setWithTtl(String key, String value) {
        change(state -> state.setWithTtl(key, value));
    }

    @Override
    public void delete(String key) {
        change(state -> state.delete(key));
    }

    @Override
    public void deleteAfterTtl(String key) {
        change(state -> state.deleteAfterTtl(key));
    }

    @Override
    public void fill(String prefix, int count, int bytes) {
        Random random = new Random(count);
        change(state -> {
            for (int i = 0; i < count; i++) {
                state.set(String.format("%s%06d", prefix, i), printable(random, bytes));
            }
        });
    }

    private static String printable(Random random, int length) {
        return random.ints(length, '!', '~' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    @Override
    public void pause() {
        CountDownLatch until = new CountDownLatch(1);
        pause = until;
        CountDownLatch paused = new CountDownLatch(1);
        node.withState(state -> {
            paused.countDown();
            return awaited(until);
        });
        awaited(paused);
    }

    @Override
    public void resume() {
        pause.countDown();
    }

    private static boolean awaited(CountDownLatch latch) {
        try {
            return latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void kill() {
        Waiting.result(node.abort());
    }

    /** Leaves the cluster gracefully. */
    void leave() {
        Waiting.result(node.close());
    }

    @Override
    public void close() {
        resume();
        kill();
        Waiting.result(vertx.close());
    }

    @Override
    public String toString() {
        return identity() + " (Java)";
    }

    private void change(Consumer<ClusterAccess> change) {
        Waiting.result(node.withState(state -> {
            change.accept(state);
            return true;
        }));
    }
}
