/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static io.gossip.transport.NodeOptionTable.*;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.Profile;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.state.NodeSnapshot;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What can be read of {@link GossipNodeOptions}, and what they are unless set. */
abstract class NodeSettings {
    /** Where a node without a configured address listens, unless its seeds need the network: {@code 127.0.0.1:10000}. */
    public static final String DEFAULT_LISTEN_ADDRESS = "127.0.0.1:10000";
    /** Version in which handshakes are opened unless told otherwise. */
    public static final ProtocolChoice DEFAULT_PROTOCOL_VERSION = ProtocolChoice.AUTO;
    /** Which peers the cluster may hold unless told otherwise. */
    public static final Profile DEFAULT_PROFILE = Profile.INTEROP;
    /** Default: the cluster to be in; members with another id are refused. */
    public static final String DEFAULT_CLUSTER_ID = "default-cluster";
    /** Default: time between two rounds, ms. */
    public static final long DEFAULT_GOSSIP_INTERVAL_MILLIS = 1_000;
    /** Default: suspicion above which a member counts as dead, unitless, above 0 and at most 1,000. */
    public static final double DEFAULT_PHI_THRESHOLD = 8.0;
    /** Default: heartbeat gaps remembered per member. */
    public static final int DEFAULT_SAMPLING_WINDOW = 1_000;
    /** Default: longer heartbeat gaps are not recorded, ms. */
    public static final long DEFAULT_MAX_INTERVAL_MILLIS = 10_000;
    /** Default: the heartbeat gap assumed before any was seen, ms. */
    public static final long DEFAULT_INITIAL_INTERVAL_MILLIS = 5_000;
    /** Default: how long dead members are listed, ms; after half of it they are no longer gossiped on. */
    public static final long DEFAULT_DEAD_NODE_GRACE_MILLIS = 86_400_000L;
    /** Default: how long tombstones are kept, ms. */
    public static final long DEFAULT_TOMBSTONE_GRACE_MILLIS = 600_000;
    /** Default: live members gossiped with in each round. */
    public static final int DEFAULT_FANOUT = 3;
    /** Default: shortest time between two pushes of what is new, ms. */
    public static final long DEFAULT_PUSH_PAUSE_MILLIS = 20;
    /** Default: what the failure detector makes of its own condition. */
    public static final DetectorRule DEFAULT_DETECTOR = DetectorSettings.DEFAULT_RULE;
    /** Default: most members listed, this node included. */
    public static final int DEFAULT_MAX_MEMBERS = 10_000;
    /** Default: identities remembered after their removal. */
    public static final int DEFAULT_DEAD_NODE_MEMORY = 5_000;
    /** Default: most bytes of key and value together that this node accepts to write. */
    public static final int DEFAULT_MAX_ENTRY_BYTES = 32_768;
    /** Default: most bytes that one compressed stream of a message may expand to; less on a heap below 512 MiB. */
    public static final int DEFAULT_MAX_STREAM_BYTES = 16_777_216;
    /** Default: most bytes held of all members, keys, values and 128 bytes per entry; less on a heap below 4 GiB. */
    public static final long DEFAULT_MAX_STATE_BYTES = 1_073_741_824L;
    /** Default: most bytes of a datagram that this node sends. */
    public static final int DEFAULT_MAX_DATAGRAM_BYTES = 65_507;
    /** Default: bytes per second for large answers to addresses that are not those of live members; 0 means no limit. */
    public static final long DEFAULT_REPLY_LIMIT_BYTES = 1_048_576;
    /** Default: bytes of the UDP receive buffer, used by whoever makes the {@link UdpTransport}. */
    public static final int DEFAULT_RECEIVE_BUFFER_BYTES = UdpTransport.DEFAULT_RECEIVE_BUFFER_BYTES;
    /** Default: whether idle TCP connections tell of the end of a process. */
    public static final boolean DEFAULT_LIFE_LINE = true;
    /** Default: the TCP port of these connections: any free one. */
    public static final int DEFAULT_LIFE_LINE_PORT = 0;
    /** Default: whether SYN-ACK and ACK are taken only from addresses asked lately. */
    public static final boolean DEFAULT_SOLICITED_ANSWERS_ONLY = false;
    /** Default: time between two look-ups of the host names among the seed nodes, ms. */
    public static final long DEFAULT_SEED_REFRESH_MILLIS = 60_000;
    /** The default lease of a member's locks: 5 s. */
    public static final Duration DEFAULT_LOCK_LEASE = Duration.ofSeconds(5);
    /** The default time for which the Raft bootstrap waits for silent seed nodes: 60 s. */
    public static final Duration DEFAULT_BOOTSTRAP_TIMEOUT = Duration.ofSeconds(60);
    /** The default policy for recovery from a lost quorum. */
    public static final QuorumRecovery DEFAULT_QUORUM_RECOVERY = QuorumRecovery.SAFE;
    /** The default time for which the quorum must be missing before {@link QuorumRecovery#AVAILABLE} recovers: 15 s. */
    public static final Duration DEFAULT_QUORUM_RECOVERY_TIMEOUT = Duration.ofSeconds(15);
    /** The default limit on the size of consistent maps and counters: 64 MiB. */
    public static final long DEFAULT_MAX_CONSISTENT_BYTES = 64L << 20;

    /**
     * The {@linkplain GossipNodeOptions#setBootstrapTimeout bootstrap timeout} that never expires, written {@code never} in
     * settings. It is 100 years long, so it can be converted to milliseconds or nanoseconds without overflow.
     */
    public static final Duration NEVER = Duration.ofDays(36_500);

    final OptionValues values;

    @Nullable
    Predicate<NodeSnapshot> livenessPredicate;

    @Nullable
    SeedSource seedSource;

    /** The listening and the advertised address of a running node that chose one of them itself; otherwise null. */
    @Nullable
    List<String> chosenAddresses;

    NodeSettings(OptionValues values) {
        this.values = values;
    }

    /** {@return all options that have a value, as the JSON constructor reads them} */
    public JsonObject toJson() {
        return values.toJson();
    }

    /** {@return identifier of the member; null: a readable, unique one is generated} */
    public @Nullable String getNodeId() {
        return values.find(NODE_ID);
    }

    /** {@return number that grows at each restart, unsigned; null: the wall clock's milliseconds at start} */
    public @Nullable Long getGeneration() {
        return values.find(GENERATION);
    }

    /**
     * {@return the configured listening address, or {@link #DEFAULT_LISTEN_ADDRESS} if there is none} An address that was chosen
     * automatically is available only from {@link GossipNode#listenAddress}.
     */
    public String getListenAddress() {
        return Objects.requireNonNullElse(values.find(LISTEN_ADDRESS), DEFAULT_LISTEN_ADDRESS);
    }

    /** {@return what other members use to reach this one, {@code host:port}: unless set, the address it listens on} */
    public String getAdvertiseAddress() {
        return Objects.requireNonNullElse(advertiseAddressAsSet(), getListenAddress());
    }

    /** {@return what was set; null if nothing was} */
    @Nullable
    String advertiseAddressAsSet() {
        return values.find(ADVERTISE_ADDRESS);
    }

    /** {@return first contacts, {@code host:port}, in the order given} */
    public List<String> getSeedNodes() {
        return Objects.requireNonNullElse(values.find(SEED_NODES), List.of());
    }

    /** {@return the seed nodes without this node itself, which a list that all members share names as well} */
    public List<String> otherSeedNodes() {
        List<String> own = new ArrayList<>(Objects.requireNonNullElse(chosenAddresses, List.of()));
        if (chosenAddresses == null || values.isSet(LISTEN_ADDRESS)) {
            own.add(getListenAddress());
        }
        if (values.isSet(ADVERTISE_ADDRESS)) {
            own.add(getAdvertiseAddress());
        }
        return getSeedNodes().stream().filter(seed -> !own.contains(seed)).toList();
    }

    /** {@return the custom source of seeds; null for none} */
    public @Nullable SeedSource getSeedSource() {
        return seedSource;
    }

    /** {@return whether the node has a seed other than itself, or a seed source} The ports of local discovery do not count. */
    public boolean hasSeeds() {
        return seedSource != null || !otherSeedNodes().isEmpty();
    }

    /** {@return whether a cluster manager without an address and seeds looks for others on the loopback} */
    public boolean isLocalDiscovery() {
        return values.get(LOCAL_DISCOVERY);
    }

    /** {@return in which version handshakes are opened; answers echo the peer's} */
    public ProtocolChoice getProtocolVersion() {
        return values.get(PROTOCOL_VERSION);
    }

    /** {@return which peers the cluster may hold} */
    public Profile getProfile() {
        return values.get(PROFILE);
    }

    /** {@return start value of the random generator; null: one from the system} */
    public @Nullable Long getRandomSeed() {
        return values.find(RANDOM_SEED);
    }

    /** {@return the extra condition for a live node to be handed to the live nodes handler; null for none} */
    public @Nullable Predicate<NodeSnapshot> getLivenessPredicate() {
        return livenessPredicate;
    }

    /** {@return the cluster to be in; members with another id are refused} */
    public String getClusterId() {
        return values.get(CLUSTER_ID);
    }

    /** {@return the failure domain of this member, or null if it has none} */
    public @Nullable String getZone() {
        return values.find(ZONE);
    }

    /** {@return the file of the key that signs the node's state; null: it is not signed} */
    public @Nullable String getIdentityKey() {
        return values.find(IDENTITY_KEY);
    }

    /** {@return the public keys of those whose signed state is believed; empty: all state is} */
    public List<String> getTrustedSigners() {
        return values.get(TRUSTED_SIGNERS);
    }

    /** {@return the form in which state is signed and checked} */
    public SignatureForm getSignatureForm() {
        return values.get(SIGNATURE_FORM);
    }

    /** {@return the file of secrets that datagrams are sealed with; null: they are not sealed} */
    public @Nullable String getSecretFile() {
        return values.find(SECRET_FILE);
    }

    /** {@return what a node with a file of secrets does about datagrams that are not sealed} */
    public PlainDatagrams getPlain() {
        return Objects.requireNonNullElse(values.find(PLAIN), PlainDatagrams.REFUSE);
    }

    /** {@return time between two rounds, ms} */
    public long getGossipIntervalMillis() {
        return values.get(GOSSIP_INTERVAL);
    }

    /** {@return what the failure detector makes of its own condition} */
    public DetectorRule getDetector() {
        return values.get(DETECTOR);
    }

    /** {@return suspicion above which a member counts as dead, unitless, above 0 and at most 1,000} */
    public double getPhiThreshold() {
        return values.get(PHI_THRESHOLD);
    }

    /** {@return heartbeat gaps remembered per member} */
    public int getSamplingWindow() {
        return values.get(SAMPLING_WINDOW);
    }

    /** {@return longer heartbeat gaps are not recorded, ms} */
    public long getMaxIntervalMillis() {
        return values.get(MAX_INTERVAL);
    }

    /** {@return the heartbeat gap assumed before any was seen, ms} */
    public long getInitialIntervalMillis() {
        return values.get(INITIAL_INTERVAL);
    }

    /** {@return how long dead members are listed, ms; after half of it they are no longer gossiped on} */
    public long getDeadNodeGraceMillis() {
        return values.get(DEAD_NODE_GRACE);
    }

    /** {@return how long tombstones are kept, ms} */
    public long getTombstoneGraceMillis() {
        return values.get(TOMBSTONE_GRACE);
    }

    /** {@return live members gossiped with in each round} */
    public int getFanout() {
        return values.get(FANOUT);
    }

    /** {@return shortest time between two pushes of what is new, ms; 0 if it waits for the rounds} */
    public long getPushPauseMillis() {
        return values.get(PUSH_PAUSE);
    }

    /** {@return most members listed, this node included} */
    public int getMaxMembers() {
        return values.get(MAX_MEMBERS);
    }

    /** {@return identities remembered after their removal} */
    public int getDeadNodeMemory() {
        return values.get(DEAD_NODE_MEMORY);
    }

    /** {@return most bytes of key and value together that this node accepts to write} */
    public int getMaxEntryBytes() {
        return values.get(MAX_ENTRY_BYTES);
    }

    /** {@return most bytes that one compressed stream of a message may expand to; null: what suits the heap at the start} */
    public @Nullable Integer getMaxStreamBytes() {
        return values.find(MAX_STREAM_BYTES);
    }

    /** {@return most bytes held of all members, keys, values and 128 bytes per entry; null: what suits the heap} */
    public @Nullable Long getMaxStateBytes() {
        return values.find(MAX_STATE_BYTES);
    }

    /** {@return the limit in bytes on the cluster manager's eventually consistent maps, or null for the default} */
    public @Nullable Long getMaxMapBytes() {
        return values.find(MAX_MAP_BYTES);
    }

    /** {@return most bytes of a datagram that this node sends} */
    public int getMaxDatagramBytes() {
        return values.get(MAX_DATAGRAM_BYTES);
    }

    /** {@return bytes per second for large answers to addresses that are not those of live members; 0 means no limit} */
    public long getReplyLimitBytes() {
        return values.get(REPLY_LIMIT);
    }

    /** {@return bytes of the UDP receive buffer, used by whoever makes the {@link UdpTransport}} */
    public int getReceiveBufferBytes() {
        return values.get(RECEIVE_BUFFER_BYTES);
    }

    /** {@return whether UDP goes through the public socket of Vert.x, used by whoever makes the {@link UdpTransport}} */
    public boolean isPlainSocket() {
        return values.get(PLAIN_SOCKET);
    }

    /** {@return whether idle TCP connections to other members tell at once when a process ends} */
    public boolean isLifeLine() {
        return values.get(LIFE_LINE);
    }

    /** {@return the TCP port for connections between members; 0 for any free port} */
    public int getPeerPort() {
        return Objects.requireNonNullElse(values.find(PEER_PORT), values.get(LIFE_LINE_PORT));
    }

    /** {@return the same as {@link #getPeerPort}, under its former name} */
    public int getLifeLinePort() {
        return getPeerPort();
    }

    /** {@return the TCP port of the cluster manager's event bus; 0 for any free port} */
    public int getBusPort() {
        return values.get(BUS_PORT);
    }

    /** {@return how many members the first start of the cluster has; null for a cluster without consistent data} */
    public @Nullable Integer getExpectedMembers() {
        return values.find(EXPECTED_MEMBERS);
    }

    /** {@return how long this member keeps its locks while it is silent} */
    public Duration getLockLease() {
        return Duration.ofMillis(values.get(LOCK_LEASE));
    }

    /** {@return how long the Raft bootstrap waits for silent seed nodes, possibly {@link #NEVER}} */
    public Duration getBootstrapTimeout() {
        return Duration.ofMillis(values.get(BOOTSTRAP_TIMEOUT));
    }

    /** {@return the policy for recovery from a lost quorum} */
    public QuorumRecovery getQuorumRecovery() {
        return values.get(QUORUM_RECOVERY);
    }

    /** {@return how long the quorum must be missing before {@link QuorumRecovery#AVAILABLE} recovers} */
    public Duration getQuorumRecoveryTimeout() {
        return Duration.ofMillis(values.get(QUORUM_RECOVERY_TIMEOUT));
    }

    /** {@return the limit in bytes on the size of consistent maps and counters} */
    public long getMaxConsistentBytes() {
        return values.get(MAX_CONSISTENT_BYTES);
    }

    /** {@return whether SYN-ACK and ACK are taken only from addresses asked lately} */
    public boolean isSolicitedAnswersOnly() {
        return values.get(SOLICITED_ANSWERS_ONLY);
    }

    /** {@return time between two look-ups of the host names among the seed nodes, ms} */
    public long getSeedRefreshMillis() {
        return values.get(SEED_REFRESH);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GossipNodeOptions that
                && values.equals(that.values)
                && Objects.equals(livenessPredicate, that.livenessPredicate)
                && Objects.equals(seedSource, that.seedSource);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return toJson().encode();
    }
}
