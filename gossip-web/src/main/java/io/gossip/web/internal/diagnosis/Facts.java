/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.diagnosis;

import io.gossip.common.internal.keys.Setup;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.BusPicture;
import io.gossip.eventbus.internal.index.OfferState;
import io.gossip.eventbus.internal.index.OfferStatus;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.group.SingletonStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member's view of itself and its cluster, taken while its event loop runs. Immutable.
 *
 * @param protocolVersion the version with which it starts handshakes, {@code v0} to {@code v2}
 * @param members its member list, including itself
 * @param verificationFailures the reasons that members' state failed signature verification, by node id
 * @param setups the settings of the members, where they are known
 * @param directories whether each member that can vote in the Raft group has a {@code consistent-data-dir}, where that is known
 */
public record Facts(
        NodeIdentity self,
        Health health,
        String protocolVersion,
        DigestSize digest,
        List<ListedMember> members,
        Map<String, String> verificationFailures,
        Map<NodeIdentity, Setup> setups,
        Map<NodeIdentity, Boolean> directories,
        Data data) {
    /**
     * The state of the shared data.
     *
     * @param group empty if the member does not use consistent data
     * @param announcedVoters the live voters according to gossip, which are all that such a member knows
     * @param state the keys of the gossip state
     * @param incompleteMembers the live members whose keys do not all fit into the gossip state
     */
    public record Data(
            Optional<GroupStatus> group,
            List<BusPicture.Voter> announcedVoters,
            List<SingletonStatus> singletons,
            Usage maps,
            Usage consistent,
            Usage state,
            int incompleteMembers) {
        public static final Data NONE =
                new Data(Optional.empty(), List.of(), List.of(), Usage.NONE, Usage.NONE, Usage.NONE, 0);
    }

    /** The size of some data, and its limit. */
    public record Usage(long bytes, long limitBytes) {
        /** There is no such data. */
        public static final Usage NONE = new Usage(0, 0);

        /** The size could not be read. */
        public static final Usage UNKNOWN = new Usage(-1, 0);

        private static final double ALMOST_FULL = 0.8; // as in the Prometheus alerts

        public boolean isAlmostFull() {
            return limitBytes != 0 && bytes > ALMOST_FULL * limitBytes;
        }
    }

    /**
     * The size of a member's digest.
     *
     * @param bytes the size in bytes
     * @param limit the maximum datagram size in bytes
     * @param partial the number of messages sent so far with a partial digest
     */
    public record DigestSize(int bytes, int limit, long partial) {}

    /**
     * The health of a member.
     *
     * @param socketState the state of its UDP socket, normally {@code open}
     * @param socketError the socket's latest error
     * @param ready whether it is ready
     * @param readiness the reason that it is or is not ready
     * @param answered whether any peer has ever responded to it
     * @param superseded whether a live member has the same node id and a higher generation
     * @param badClusterResponses the number of responses that rejected its cluster id
     * @param storeError the reason that its keys cannot be persisted; empty if persistence works or is disabled
     */
    public record Health(
            String socketState,
            Optional<String> socketError,
            boolean ready,
            String readiness,
            boolean answered,
            boolean superseded,
            long badClusterResponses,
            Optional<String> storeError) {}

    /**
     * An entry of a member list.
     *
     * @param identity the member's identity
     * @param state {@code live}, {@code dead} or {@code left}
     * @param since when the owner of the list observed that state; empty if not reported
     * @param http the member's advertised HTTP address
     * @param protocolVersions the protocol versions that it supports; empty if it announces none
     * @param offers its offers, in any state; at least those that {@linkplain ServiceRules#concern concern} the rules
     * @param role {@code data} or {@code lite}; empty for a member without shared data, or if not reported
     */
    public record ListedMember(
            NodeIdentity identity,
            String state,
            Optional<Instant> since,
            Optional<String> http,
            Optional<Set<String>> protocolVersions,
            List<Offer> offers,
            Optional<String> role) {
        /** {@return whether the member is live} */
        public boolean isLive() {
            return state.equals("live");
        }

        public boolean hasRole(String name) {
            return role.equals(Optional.of(name));
        }
    }

    /**
     * An offer of a listed member.
     *
     * @param shards empty if the service has no shards
     * @param reason why it is not ready
     * @param isFault whether something has gone wrong with it, which a drain, a start or an expiry does not show
     * @param isRegistered whether it comes from the key {@code service}
     */
    public record Offer(
            String service, List<Long> shards, OfferState state, String reason, boolean isFault, boolean isRegistered) {
        public static Offer of(OfferStatus status) {
            return new Offer(
                    status.name(),
                    status.listing().shards(),
                    status.state(),
                    status.reason(),
                    status.fault(),
                    status.listing().registered());
        }
    }

    /** {@return the voters that are live} One that was restarted without its data is not listed by its node id, so it does not count. */
    public static List<String> liveVoters(GroupStatus group, Stream<NodeIdentity> liveMembers) {
        Set<String> live = liveMembers.map(NodeIdentity::nodeId).collect(Collectors.toSet());
        return group.voters().stream().filter(live::contains).toList();
    }

    Stream<ListedMember> live() {
        return members.stream().filter(ListedMember::isLive);
    }
}
