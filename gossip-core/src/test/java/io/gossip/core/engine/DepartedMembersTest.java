/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.table.Member;
import io.gossip.core.reconcile.Digest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which members stay relayed and listed when many have departed. */
class DepartedMembersTest {

    private static final int RELAYED = 16;

    enum End {
        LEAVE,
        SILENT_LITE,
        REPLACED
    }

    enum Kind {
        CURRENT,
        RELEASED,
        CHITCHAT
    }

    private final VirtualCluster cluster = new VirtualCluster(5);
    private int started;
    private int limit = 1_000;

    private Node start(Kind kind, int port) {
        ProtocolChoice protocol = kind == Kind.CHITCHAT ? ProtocolChoice.V0 : ProtocolChoice.V2;
        started++;
        Node node = cluster.start(
                "m" + started,
                started,
                port,
                Map.of("key", "value"),
                config -> config.protocolVersion(protocol).quickStart(true).maxMembers(limit),
                1);
        if (kind != Kind.CHITCHAT) {
            announce(node, ReservedKeys.CAN, kind == Kind.CURRENT ? Member.ARCHIVE : Member.RESUME);
        }
        rounds(5);
        return node;
    }

    private Node start() {
        return start(Kind.CURRENT, started + 1);
    }

    private Node startLite() {
        Node node = start();
        announce(node, ReservedKeys.LITE, "");
        rounds(3);
        return node;
    }

    private static void announce(Node node, String key, String value) {
        node.with(access -> access.setReserved(key, Optional.of(value)));
    }

    private void rounds(int count) {
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(count));
    }

    private List<NodeIdentity> churn(int count, End end) {
        List<NodeIdentity> departed = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Node node = switch (end) {
                case LEAVE -> start();
                case SILENT_LITE -> startLite();
                case REPLACED -> start(Kind.CURRENT, 999);
            };
            if (end == End.LEAVE) {
                node.handle(new Input.LeaveRequested());
                rounds(1);
            }
            node.stop();
            rounds(15);
            departed.add(node.identity());
        }
        rounds(50);
        return departed;
    }

    private static List<NodeIdentity> listed(Node node) {
        return node.with(ClusterAccess::deadNodes);
    }

    /** {@return the members in the digest that are not live} */
    private List<NodeIdentity> relayed(Node node) {
        VirtualCluster.ScriptedPeer peer = cluster.scriptedPeer(2_000);
        peer.syn(node);
        var digest = peer.last(Message.SynAck.class).digest();
        List<NodeIdentity> relayed = new ArrayList<>();
        for (int i = 0; i < digest.size(); i++) {
            relayed.add(digest.identity(i));
        }
        relayed.removeAll(node.with(ClusterAccess::liveNodes));
        return relayed;
    }

    private void isolate(Node node) {
        cluster.links((from, to) -> !from.equals(node.address) && !to.equals(node.address));
    }

    private void heal() {
        cluster.links((from, to) -> true);
        rounds(100);
    }

    @ParameterizedTest
    @EnumSource
    void allStayListedButOnlyTheLatestAreRelayed(End end) {
        Node seed = start();
        List<NodeIdentity> departed = churn(30, end);
        Node joined = start(Kind.CURRENT, 999);
        rounds(50);

        assertThat(listed(seed)).hasSameElementsAs(departed);
        assertThat(relayed(seed))
                .hasSameElementsAs(departed.subList(30 - RELAYED, 30))
                .isEqualTo(relayed(joined));
    }

    @Test
    void silentMemberThatMayHoldDataStaysListedAndRelayed() {
        limit = 25;
        Node seed = start();
        Node silent = start();
        silent.stop();
        churn(30, End.SILENT_LITE);

        assertThat(relayed(seed)).contains(silent.identity());
        assertThat(listed(start())).contains(silent.identity());
    }

    @Test
    void memberThatMissedALeaveLearnsOfItAfterItWasArchived() {
        Node seed = start();
        Node absent = start();
        Node leaver = start();
        isolate(absent);
        rounds(5);
        leaver.handle(new Input.LeaveRequested());
        rounds(1);
        leaver.stop();
        churn(20, End.LEAVE);
        heal();

        assertThat(absent.events).contains(new ClusterEvent.MemberLeft(leaver.identity()));
        assertThat(relayed(absent)).hasSize(RELAYED).isEqualTo(relayed(seed));
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASED", "CHITCHAT"})
    void nothingIsOmittedThatAnOlderPeerWouldKeepSending(Kind kind) {
        Node seed = start();
        Node older = start(kind, 2);
        List<NodeIdentity> departed = churn(20, End.LEAVE);
        assertThat(relayed(seed)).hasSameElementsAs(departed);

        start();
        isolate(older);
        rounds(100);
        assertThat(relayed(seed)).hasSize(RELAYED + 1);

        heal();
        assertThat(relayed(seed)).hasSameElementsAs(departed);
    }

    @ParameterizedTest
    @EnumSource
    void fullListAdmitsLiveMembersAndStaleGossipRevivesNobody(Kind kind) {
        start(kind, 1);
        limit = 6;
        Node small = start();
        List<NodeIdentity> departed = churn(20, End.LEAVE);
        Node joined = start();
        rounds(100);

        assertThat(small.live()).hasSize(3).hasSameElementsAs(joined.live());
        assertThat(small.events)
                .filteredOn(ClusterEvent.MemberJoined.class::isInstance)
                .hasSize(22)
                .doesNotHaveDuplicates();
        assertThat(joined.events)
                .filteredOn(ClusterEvent.MemberAlive.class::isInstance)
                .noneMatch(event -> departed.contains(event.identity()));
    }

    @Test
    void lastHeartbeatsThatOnlyAPeerSawDoNotReviveARemovedMember() {
        limit = 2;
        Node seed = start();
        NodeIdentity left = churn(1, End.LEAVE).get(0);
        long heartbeat = seed.with(ClusterAccess::vitals).get(0).heartbeat();
        VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(seed, 50, "peer");
        seed.reconfigure(config -> config.maxMembers(10));

        peer.syn(seed, entry(left, heartbeat + 5), entry(peer.identity("peer", 1), 4));

        assertThat(listed(seed)).isEmpty();
    }

    @Test
    void silentMemberMakesRoomOnlyOnceItsCrashIsVerified() {
        limit = 2;
        Node seed = start();
        Node crashed = start();
        crashed.stop();
        start();
        rounds(100);
        assertThat(seed.live()).containsExactly("m1");

        seed.handle(new Input.ProcessGone(crashed.identity()));
        rounds(10);
        assertThat(seed.live()).containsExactly("m1", "m3");
    }

    /** Two processes can have one node id, so the voter may still be running behind a partition. */
    @Test
    void fullListRemovesAVoterWhoseNodeIdWasTakenLast() {
        limit = 4;
        Node seed = start();
        Node voter = start();
        announce(voter, ReservedKeys.GROUP, "group voter");
        rounds(3);
        voter.stop();
        rounds(50);
        started++;
        cluster.start(voter.identity().nodeId(), started, started, Map.of(), config -> config, 1);
        NodeIdentity worker = churn(1, End.SILENT_LITE).get(0);
        assertThat(listed(seed)).containsExactlyInAnyOrder(voter.identity(), worker);

        start();
        assertThat(listed(seed)).containsExactly(voter.identity());

        start();
        assertThat(listed(seed)).isEmpty();
        assertThat(seed.live()).hasSize(limit);
    }

    @Test
    void unverifiedSendersTakeThePlacesOfAtMostTwentyDepartedMembersAtOnce() {
        limit = 100; // a quarter of which is open to unverified members
        Node seed = start();
        List<NodeIdentity> departed = churn(limit - 1, End.LEAVE);

        for (int port = 3_000; port < 3_025; port++) {
            VirtualCluster.ScriptedPeer sender = cluster.scriptedPeer(port);
            sender.post(seed, new Message.Syn(Digest.of(List.of(entry(sender.identity("x" + port, 1), 1))), "test"));
        }
        rounds(1);

        assertThat(departed)
                .filteredOn(member -> !listed(seed).contains(member))
                .hasSize(20);
    }

    @Test
    void successorTakesThePlaceOfItsPredecessor() {
        limit = 2;
        Node seed = start();
        start().stop();
        rounds(50);
        start(Kind.CURRENT, 2);

        assertThat(seed.live()).containsExactly("m1", "m3");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 1_000})
    void liteMemberReturnsAfterItWasRemovedOrArchived(int maxMembers) {
        limit = maxMembers;
        Node seed = start();
        start();
        Node lite = startLite();
        isolate(lite);
        churn(20, End.SILENT_LITE);
        assertThat(relayed(seed)).doesNotContain(lite.identity());
        heal();

        assertThat(seed.live()).hasSize(3).isEqualTo(lite.live());
        assertThat(seed.valueOf(lite, "key")).isEqualTo("value");
    }
}
