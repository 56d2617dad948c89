/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.common.status.ConsistentDirectory;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessageCodec;
import io.gossip.consistent.internal.node.GossipRaftMemberEnvironment;
import io.gossip.consistent.internal.simulation.TestSettings;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.signature.TrustedSigner;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.security.IdentityKeyFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Consistent data on members with real sockets, without a cluster manager. The explorer's {@code PlainNodeGroupTest} has the elections
 * in virtual time, including the one that waits for the failure detector.
 */
class ConsistentDataIT {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

    private final Vertx vertx = Vertx.vertx();
    private final List<GossipNode> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        await(vertx.close());
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private GossipNodeOptions options() {
        GossipNodeOptions options = new GossipNodeOptions()
                .setListenAddress("127.0.0.1:" + FreePorts.next())
                .setGossipIntervalMillis(100)
                .setPhiThreshold(1_000);
        if (!nodes.isEmpty()) {
            options.addSeedNode(nodes.get(0).listenAddress().toString());
        }
        return options;
    }

    private ConsistentData join(GossipNodeOptions options) {
        nodes.add(await(GossipNode.start(vertx, options)));
        return await(ConsistentData.join(nodes.get(nodes.size() - 1)));
    }

    @Test
    void agreesAmongMembersWithoutALifeLine() {
        List<ConsistentData> members = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            members.add(join(options().setExpectedMembers(3).setLifeLine(i == 0)));
        }

        for (int i = 0; i < 30; i++) {
            assertThat(await(members.get(i % 3).counter("visits").incrementAndGet()))
                    .isEqualTo(i + 1);
        }
        AsyncMap<String, Integer> first = members.get(0).map("winners");
        AsyncMap<String, Integer> second = members.get(1).map("winners");
        assertThat(await(first.putIfAbsent("gold", 1))).isNull();
        assertThat(await(second.putIfAbsent("gold", 2))).isEqualTo(1);

        assertThat(await(ConsistentData.join(nodes.get(0)))).isSameAs(members.get(0));
        GossipLock lock = await(members.get(0).lock("door", ChronoUnit.FOREVER.getDuration()));
        Future<GossipLock> next = members.get(2).lock("door", LOCK_TIMEOUT);
        lock.release();
        assertThat(await(next).token()).isGreaterThan(lock.token());

        await(members.get(0).leave());
        await(nodes.get(0).close());
        assertThat(await(members.get(1).counter("visits").get())).isEqualTo(30);
        assertThat(await(members.get(1).status()).isSplit()).isFalse();
    }

    @Test
    void rejectsListingsBeyondItsLimitUntilEarlierOnesHaveFinished() {
        ConsistentData alone = join(options().setExpectedMembers(1));
        await(alone.counter("c").incrementAndGet());

        // None can finish while this task occupies the node's event loop.
        List<Future<ConsistentDirectory.Summary>> requests = await(nodes.get(0)
                .withState(access ->
                        Stream.generate(alone.directory()::summary).limit(17).toList()));

        assertThat(requests.get(16).cause()).isInstanceOf(OverloadedException.class);
        await(Future.all(requests.subList(0, 16)));
        assertThat(await(alone.directory().summary()).counters()).isOne();
        assertThat(alone.directory().locks("", null, 0).cause()).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void rejectsInvalidArguments() {
        assertThatThrownBy(() -> join(options())).hasMessageContaining("expectedMembers must be set");
        ConsistentData alone = join(options().setExpectedMembers(1));
        assertThatThrownBy(() -> await(alone.map("m").put("k", "x".repeat(600_000))))
                .hasMessageContaining("the limit is 500000 characters");
        assertThatThrownBy(() -> await(alone.map("m").removeIfPresent("k", "x".repeat(600_000))))
                .hasMessageContaining("the limit is 500000 characters");
        assertThatThrownBy(() -> alone.counter("\ud800")).hasMessageContaining("well-formed");
        assertThatThrownBy(() -> alone.lock("x".repeat(600_000), LOCK_TIMEOUT))
                .hasMessageContaining("may have at most 500000 characters");
    }

    @Test
    void leavesTheGroupWhenItsNodeIsClosed() {
        ConsistentData alone = join(options().setExpectedMembers(1));
        assertThat(await(alone.counter("c").incrementAndGet())).isOne();

        await(nodes.get(0).close());

        await(alone.leave());
        assertThatThrownBy(() -> await(alone.restart(true))).hasMessageContaining("has left");
    }

    @Test
    void rejoinsTheExistingGroupWhenTheSeedlessMemberIsRestarted() {
        // Gossip rounds are so rare that the restarted member cannot learn of the group from them.
        UnaryOperator<GossipNodeOptions> singleExpected = options -> options.setExpectedMembers(1)
                .setLifeLine(true)
                .setGossipIntervalMillis(3_000)
                .setPhiThreshold(GossipNodeOptions.DEFAULT_PHI_THRESHOLD);
        GossipNodeOptions first = singleExpected.apply(options());
        await(join(first).counter("c").incrementAndGet());
        join(singleExpected.apply(options()));
        ConsistentData third = join(singleExpected.apply(options()));
        String group = await(until(
                        third, status -> status.isVoter() && status.voters().size() == 3))
                .group();

        await(nodes.get(0).close());
        ConsistentData again =
                join(first.setListenAddress(nodes.get(0).listenAddress().toString()));

        assertThat(await(until(again, status -> status.group() != null)).group())
                .isEqualTo(group);
        await(until(again, GroupStatus::isVoter));
        assertThat(await(again.counter("c").incrementAndGet())).isEqualTo(2);
    }

    @Test
    void bootstrapsOnlyWhenTheSilentLoopbackSeedHasClosedItsPort() throws IOException {
        ConsistentData first;
        try (DatagramSocket silent = new DatagramSocket(FreePorts.next(), InetAddress.getLoopbackAddress())) {
            String seed = "127.0.0.1:" + silent.getLocalPort();
            // Otherwise the operation would wait for the bootstrap.
            first = join(options()
                    .addSeedNode(seed)
                    .setExpectedMembers(3)
                    .setBootstrapWait(Duration.ZERO)
                    .setOperationTimeout(Duration.ZERO));
            join(options().addSeedNode(seed).setExpectedMembers(3));

            assertThatThrownBy(() -> await(first.counter("c").get())).hasMessageContaining("not bootstrapped");
            assertThat(await(first.status()).trouble()).contains(seed);
        }

        await(until(first, status -> status.trouble() == null).timeout(30, TimeUnit.SECONDS));
        assertThat(await(first.counter("c").incrementAndGet())).isOne();
    }

    @Test
    void handsOverWhenItsNodeIsClosed() {
        ConsistentData first = join(options().setExpectedMembers(2));
        ConsistentData second = join(options().setExpectedMembers(2));
        await(until(first, status -> status.trouble() == null));
        await(first.counter("c").incrementAndGet());

        await(nodes.get(0).close());

        assertThat(await(second.counter("c").incrementAndGet())).isEqualTo(2);
    }

    @Test
    void bootstrapsOneGroupWhenMembersStartSimultaneously() {
        for (int round = 0; round < Integer.getInteger("gossip.starts", 3); round++) {
            nodes.clear();
            nodes.add(await(GossipNode.start(
                    vertx, options()))); // a plain seed node, whose port is known before the others start
            List<Future<GossipNode>> started = Stream.generate(
                            () -> GossipNode.start(vertx, options().setExpectedMembers(3)))
                    .limit(3)
                    .toList();
            List<ConsistentData> members = await(Future.all(started.stream()
                            .map(node -> node.compose(ConsistentData::join))
                            .toList()))
                    .list();

            for (int i = 0; i < 3; i++) {
                GroupStatus status = await(until(members.get(i), seen -> seen.leader() != null));
                assertThat(status.group())
                        .isEqualTo(await(members.get(0).status()).group());
                assertThat(await(members.get(i).counter("c").incrementAndGet())).isEqualTo(i + 1);
            }
            started.forEach(node -> nodes.add(node.result()));
            await(Future.all(nodes.stream().map(GossipNode::close).toList()));
        }
    }

    @Test
    void replacesAVoterWhoseSignerIsRemoved(@TempDir Path directory) throws IOException {
        Path key = directory.resolve("identity.pem");
        String signer = createSigner(key);
        List<ConsistentData> members = Stream.of("a", "b", "c", "d")
                .map(nodeId -> join(options()
                        .setNodeId(nodeId)
                        .setExpectedMembers(4)
                        .setIdentityKey(key.toString())
                        .setTrustedSigners(List.of(signer))))
                .toList();
        List<String> voters = await(until(
                        members.get(0),
                        status -> status.trouble() == null && status.voters().size() == 3))
                .voters();
        await(members.get(0).counter("c").incrementAndGet());
        String removed = Collections.max(voters);
        List<GossipNode> staying = nodes.stream()
                .filter(node -> !node.self().nodeId().equals(removed))
                .toList();
        List<String> signers = staying.stream()
                .map(node -> signer + "@" + node.self().nodeId())
                .toList();

        staying.forEach(node -> await(node.reconfigure(node.options().setTrustedSigners(signers))));

        await(until(
                members.get(0),
                status -> status.isVoter()
                        && status.trouble() == null
                        && !status.voters().contains(removed)));
        assertThat(await(members.get(0).counter("c").incrementAndGet())).isEqualTo(2);
    }

    @Test
    void ignoresMessagesFromAnUnverifiedMember(@TempDir Path directory) throws IOException {
        Path key = directory.resolve("identity.pem");
        String signer = createSigner(key);
        GossipNode node = await(GossipNode.start(vertx, options().setTrustedSigners(List.of(signer))));
        GossipRaftMemberEnvironment reader =
                await(GossipRaftMemberEnvironment.join(node, TestSettings.of(3, 5_000, 100)));
        NodeIdentity unsigned = new NodeIdentity("unsigned", 1, GossipAddress.parse("127.0.0.1:1"));

        GroupStatus status = await(node.withState(access -> {
            reader.received(
                    unsigned, ConsistentDataMessageCodec.write(new ConsistentDataMessage.GroupExists("9-other")));
            return reader.status(0);
        }));

        assertThat(status.group()).isNull();
    }

    private static String createSigner(Path key) throws IOException {
        IdentityKeyFile.create(key);
        return TrustedSigner.of(IdentityKeyFile.read(key).key().getPublic()).publicKey();
    }

    private Future<GroupStatus> until(ConsistentData data, Predicate<GroupStatus> condition) {
        return data.status()
                .compose(status -> condition.test(status)
                        ? Future.succeededFuture(status)
                        : vertx.timer(10).compose(due -> until(data, condition)));
    }
}
