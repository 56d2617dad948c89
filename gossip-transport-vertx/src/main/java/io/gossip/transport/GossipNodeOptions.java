/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static io.gossip.transport.NodeOptionTable.*;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.core.detection.DetectorRule;
import io.gossip.core.engine.Profile;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.transport.internal.settings.ProcessSettings;
import io.gossip.transport.option.Option;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How one node takes part in its cluster. In JSON every option has the name of its property; times are milliseconds,
 * addresses {@code host:port}, and an unknown name is refused. Setters refuse what is not as they say with an {@link
 * IllegalArgumentException} that names option, bounds and value.
 *
 * <p><b>Threads:</b> confined; {@link GossipNode#start} takes a copy.
 */
public class GossipNodeOptions extends NodeSettings {
    /** The defaults. */
    public GossipNodeOptions() {
        super(new OptionValues(OPTIONS));
    }

    /** A copy. */
    public GossipNodeOptions(GossipNodeOptions other) {
        super(new OptionValues(other.values));
        livenessPredicate = other.livenessPredicate;
        seedSource = other.seedSource;
        chosenAddresses = other.chosenAddresses;
    }

    /**
     * The defaults with what a JSON object says.
     *
     * @param json values by option name; an option is named like its setter, which tells type and bounds
     * @throws IllegalArgumentException naming the option, for an unknown name, a wrong type or a value out of bounds
     */
    public GossipNodeOptions(JsonObject json) {
        this();
        values.read(json);
    }

    /**
     * The options that this process is given from outside: by system properties like {@code -Dgossip.seed=10.0.0.7:7280},
     * else by environment variables like {@code GOSSIP_SEED}, else by the file that {@code -Dgossip.config} or {@code
     * GOSSIP_CONFIG} names, in YAML, JSON or properties. Names and values are those of the command line. Reads the file: not
     * for event loops.
     *
     * @return what is set, the rest by default
     * @throws IllegalArgumentException naming property, variable or line whose value no node can have
     */
    public static GossipNodeOptions ofProcess() {
        return new GossipNodeOptions(
                new ProcessSettings(NodeOptionTable.OPTIONS).read(System.getProperties(), System.getenv()));
    }

    /** {@return the names that JSON may use, in the order of the documentation} */
    public static Set<String> jsonNames() {
        return OPTIONS.names();
    }

    private <T> GossipNodeOptions set(Option<T> option, @Nullable T value) {
        values.set(option, value);
        return this;
    }

    private GossipNodeOptions setMillis(Option<Long> option, Duration value) {
        // Unlike toMillis(), this saturates, so an enormous duration gets the option's own error.
        return set(option, TimeUnit.MILLISECONDS.convert(value));
    }

    /** Sets the identifier of the member: 1 to 1,024 ASCII characters, no control characters; null: generated. */
    public GossipNodeOptions setNodeId(@Nullable String value) {
        return set(NODE_ID, value);
    }

    /** Sets an unsigned number that grows at each restart; null: the time of the start. */
    public GossipNodeOptions setGeneration(@Nullable Long value) {
        return set(GENERATION, value);
    }

    /**
     * Sets where to listen: {@code 1.2.3.4:port}, {@code [ipv6]:port} or {@code name:port}, with port 0 for any free port.
     *
     * <p>Without this option, a node with a seed that is not on the loopback listens on the address that routes to that seed, at
     * the seed's port. Any other node listens on {@link #DEFAULT_LISTEN_ADDRESS}. A node on a wildcard address finds its advertised
     * address by the same routes.
     */
    public GossipNodeOptions setListenAddress(String value) {
        return set(LISTEN_ADDRESS, value);
    }

    /**
     * Sets what other members use to reach this one, in the same forms; port 0, or null for all of it: as it listens.
     */
    public GossipNodeOptions setAdvertiseAddress(@Nullable String value) {
        return set(ADVERTISE_ADDRESS, value);
    }

    /**
     * Sets the first contacts: {@code 1.2.3.4:port}, {@code [ipv6]:port} or {@code name:port} each; copied. A host
     * name stands for all its addresses and is looked up again and again.
     */
    public GossipNodeOptions setSeedNodes(List<String> value) {
        return set(SEED_NODES, value.isEmpty() ? null : value);
    }

    /** Adds a first contact, as {@link #setSeedNodes} takes it. */
    public GossipNodeOptions addSeedNode(String value) {
        List<String> more = new ArrayList<>(getSeedNodes());
        more.add(value);
        return setSeedNodes(more);
    }

    /** Sets a source of further seeds, or removes it if null. It has no JSON form, and a change needs a restart. */
    public GossipNodeOptions setSeedSource(@Nullable SeedSource value) {
        seedSource = value;
        return this;
    }

    /**
     * Sets whether a cluster manager without an address and seeds takes the first free UDP port from 10000 to 10009 on the loopback,
     * and joins the members on the other ports. The default is true. If false, it uses only port 10000 and contacts nobody.
     * Only the cluster manager uses this option.
     */
    public GossipNodeOptions setLocalDiscovery(boolean value) {
        return set(LOCAL_DISCOVERY, value);
    }

    /** Sets the version in which handshakes are opened. */
    public GossipNodeOptions setProtocolVersion(ProtocolVersion value) {
        return setProtocolVersion(ProtocolChoice.always(value));
    }

    /** Sets how that version is chosen; in JSON {@code v0}, {@code v1}, {@code v2} or {@code auto}. */
    public GossipNodeOptions setProtocolVersion(ProtocolChoice value) {
        return set(PROTOCOL_VERSION, value);
    }

    /** Sets which peers the cluster may hold; in JSON {@code interop} or {@code jvm}. */
    public GossipNodeOptions setProfile(Profile value) {
        return set(PROFILE, value);
    }

    /** Sets the start value of the random generator, for tests; null: one from the system. */
    public GossipNodeOptions setRandomSeed(@Nullable Long value) {
        return set(RANDOM_SEED, value);
    }

    /**
     * Sets the extra condition for a live node to be handed to {@link GossipNode#liveNodesHandler}: a function of the
     * node state alone, called on the node's context; null for none. It has no JSON form.
     */
    public GossipNodeOptions setLivenessPredicate(@Nullable Predicate<NodeSnapshot> value) {
        livenessPredicate = value;
        return this;
    }

    /** Sets the cluster to be in: at most 1,024 bytes of UTF-8, compared byte for byte. */
    public GossipNodeOptions setClusterId(String value) {
        return set(CLUSTER_ID, value);
    }

    /**
     * Sets the failure domain of this member, such as an availability zone or a rack. The member announces it to the
     * cluster, and the Raft group spreads its voters over zones. A change needs a restart.
     *
     * @param value a Kubernetes label value: 1 to 63 ASCII letters, digits, {@code -}, {@code _} or {@code .}, with a letter
     *     or digit at each end; null (the default) or empty for no zone
     * @return these options
     */
    public GossipNodeOptions setZone(@Nullable String value) {
        return set(ZONE, value == null || value.isEmpty() ? null : value);
    }

    /**
     * Sets the file of secrets, one a line: the first seals all datagrams of the node, all open those of others, and nobody
     * without one can join. The file is read when the node starts, and again when it changes. Null: datagrams are not sealed.
     */
    public GossipNodeOptions setSecretFile(@Nullable String value) {
        return set(SECRET_FILE, value);
    }

    /**
     * Sets what is done about datagrams that are not sealed, by a node with a {@linkplain #setSecretFile file of secrets}; in
     * JSON {@code refuse}, {@code accept} or {@code send}. Null: they are refused.
     */
    public GossipNodeOptions setPlain(@Nullable PlainDatagrams value) {
        return set(PLAIN, value);
    }

    /** Sets the file of the Ed25519 key with which the node signs its state; read when it starts. Null: it signs nothing. */
    public GossipNodeOptions setIdentityKey(@Nullable String value) {
        return set(IDENTITY_KEY, value);
    }

    /**
     * Sets whose signature the state of another member needs to be seen here: public keys in hexadecimal or base64, each for
     * any node id, or as {@code KEY@NODE-ID} for one. Empty: all state is believed.
     */
    public GossipNodeOptions setTrustedSigners(List<String> value) {
        return set(TRUSTED_SIGNERS, value);
    }

    /** Sets the form in which state is signed and checked; in JSON {@code own}, the default, or {@code compatible}. */
    public GossipNodeOptions setSignatureForm(SignatureForm value) {
        return set(SIGNATURE_FORM, value);
    }

    /** Sets the time between two rounds: 1 to 3,600,000 ms. */
    public GossipNodeOptions setGossipIntervalMillis(long value) {
        return set(GOSSIP_INTERVAL, value);
    }

    /**
     * Sets what the failure detector makes of its own condition; in JSON {@code self-doubting} or {@code reference}.
     */
    public GossipNodeOptions setDetector(DetectorRule value) {
        return set(DETECTOR, value);
    }

    /** Sets the suspicion above which a member counts as dead: above 0, at most 1,000. */
    public GossipNodeOptions setPhiThreshold(double value) {
        return set(PHI_THRESHOLD, value);
    }

    /** Sets how many heartbeat gaps are remembered per member: 1 to 100,000. */
    public GossipNodeOptions setSamplingWindow(int value) {
        return set(SAMPLING_WINDOW, value);
    }

    /** Sets the longest heartbeat gap that is recorded: 1 to 1,800,000 ms. */
    public GossipNodeOptions setMaxIntervalMillis(long value) {
        return set(MAX_INTERVAL, value);
    }

    /** Sets the heartbeat gap assumed before any was seen: 1 to 1,800,000 ms. */
    public GossipNodeOptions setInitialIntervalMillis(long value) {
        return set(INITIAL_INTERVAL, value);
    }

    /** Sets how long dead members are listed: 1 to 31,536,000,000 ms. */
    public GossipNodeOptions setDeadNodeGraceMillis(long value) {
        return set(DEAD_NODE_GRACE, value);
    }

    /** Sets how long tombstones are kept: 1 to 31,536,000,000 ms. */
    public GossipNodeOptions setTombstoneGraceMillis(long value) {
        return set(TOMBSTONE_GRACE, value);
    }

    /** Sets how many live members are gossiped with in each round: 1 to 64. */
    public GossipNodeOptions setFanout(int value) {
        return set(FANOUT, value);
    }

    /** Sets the shortest time between two pushes of what is new: 0 to 60,000 ms; 0: it waits for the rounds. */
    public GossipNodeOptions setPushPauseMillis(long value) {
        return set(PUSH_PAUSE, value);
    }

    /** Sets how many members are listed at most: 1 to 1,000,000. */
    public GossipNodeOptions setMaxMembers(int value) {
        return set(MAX_MEMBERS, value);
    }

    /** Sets how many identities are remembered after their removal: 0 to 1,000,000. */
    public GossipNodeOptions setDeadNodeMemory(int value) {
        return set(DEAD_NODE_MEMORY, value);
    }

    /** Sets how long key and value may be together for this node to write them: 1 to 60,000 bytes. */
    public GossipNodeOptions setMaxEntryBytes(int value) {
        return set(MAX_ENTRY_BYTES, value);
    }

    /**
     * Sets what one compressed stream of a message may expand to: 65,535 to 1,073,741,824 bytes; null: a 32nd of the
     * largest heap of the JVM, at most {@link #DEFAULT_MAX_STREAM_BYTES}.
     */
    public GossipNodeOptions setMaxStreamBytes(@Nullable Integer value) {
        return set(MAX_STREAM_BYTES, value);
    }

    /**
     * Sets the limit for the keys and values of all members together: 1,048,576 to 1,099,511,627,776 bytes; null: a quarter of the
     * largest heap of the JVM, at most {@link #DEFAULT_MAX_STATE_BYTES}. At the limit, the keys of dead members are evicted.
     * If that is not enough, writes that grow the state fail, and new data of other members is not stored. A higher limit
     * needs more heap.
     */
    public GossipNodeOptions setMaxStateBytes(@Nullable Long value) {
        return set(MAX_STATE_BYTES, value);
    }

    /**
     * Sets the limit on the cluster manager's eventually consistent maps, which hold web sessions. Keys, values and 200
     * bytes per entry count towards it. Every member stores every entry, so the smallest limit among the members applies.
     * At the limit, writes that add data fail. A higher limit needs more heap on every member.
     *
     * <p>Only the cluster manager uses this option. A change needs a restart.
     *
     * @param value 1,048,576 to 1,099,511,627,776 bytes, or null for the default: a quarter of the maximum heap, or
     *     {@link #getMaxStateBytes} if that is set higher
     * @return these options
     */
    public GossipNodeOptions setMaxMapBytes(@Nullable Long value) {
        return set(MAX_MAP_BYTES, value);
    }

    /** Sets the longest datagram that this node sends: 512 to 65,507 bytes. */
    public GossipNodeOptions setMaxDatagramBytes(int value) {
        return set(MAX_DATAGRAM_BYTES, value);
    }

    /**
     * Sets what large answers to addresses of no live member may take: 0 to 1,099,511,627,776 bytes a second; 0: no
     * limit.
     */
    public GossipNodeOptions setReplyLimitBytes(long value) {
        return set(REPLY_LIMIT, value);
    }

    /**
     * Sets the kernel's queue of datagrams that nobody read yet, which takes no memory of the JVM: 65,507 to
     * 67,108,864 bytes.
     */
    public GossipNodeOptions setReceiveBufferBytes(int value) {
        return set(RECEIVE_BUFFER_BYTES, value);
    }

    /** Sets whether UDP goes through the public socket of Vert.x instead of the faster channel behind it. */
    public GossipNodeOptions setPlainSocket(boolean value) {
        return set(PLAIN_SOCKET, value);
    }

    /**
     * Sets whether idle TCP connections to other members tell at once when a process ends. Without them, and over a
     * {@linkplain Transport#hasTcp transport without TCP}, silence alone decides.
     */
    public GossipNodeOptions setLifeLine(boolean value) {
        return set(LIFE_LINE, value);
    }

    /**
     * Sets the TCP port for connections between members, which carries the life line, shared maps and Raft. The default, 0, takes
     * any free port. Other members learn it by gossip, and connect to it at the advertised host.
     */
    public GossipNodeOptions setPeerPort(int value) {
        return set(PEER_PORT, value);
    }

    /** Sets the {@linkplain #setPeerPort peer port}, under its former name. */
    public GossipNodeOptions setLifeLinePort(int value) {
        return set(LIFE_LINE_PORT, value).set(PEER_PORT, null);
    }

    /**
     * Sets the TCP port of the event bus. The default, 0, takes any free port. A port in Vert.x's {@code EventBusOptions} takes
     * precedence. Only the cluster manager uses this option.
     */
    public GossipNodeOptions setBusPort(int value) {
        return set(BUS_PORT, value);
    }

    /**
     * Sets how many members the first start of the cluster has, for locks, counters and maps that hold in a partition. More than
     * half of them found the group that keeps these; with 1, the member without seed nodes does. Null: there is none.
     */
    public GossipNodeOptions setExpectedMembers(@Nullable Integer value) {
        return set(EXPECTED_MEMBERS, value);
    }

    /**
     * Sets how long this member keeps its locks while it is silent. A longer lease survives longer pauses and network
     * outages, but others wait longer for the locks of a crashed member. Each member's value applies to its own locks.
     * While a member of release 0.2.0 is in the cluster, 5 s applies. A change needs a restart.
     *
     * @param value 3 s to 10 min, by default 5 s; {@code lockLeaseMillis} in JSON
     * @return these options
     */
    public GossipNodeOptions setLockLease(Duration value) {
        return setMillis(LOCK_LEASE, value);
    }

    /**
     * Sets how long the Raft bootstrap waits for silent seed nodes, which may belong to an existing group. After the
     * timeout, a majority of the {@linkplain #setExpectedMembers expected members} bootstraps without them. A network
     * partition that lasts longer can produce a second group. With a longer timeout, a seed node that no longer exists
     * delays the first start for longer. A change needs a restart.
     *
     * @param value 0 to 365 days or {@link #NEVER}, by default 60 s; {@code bootstrapTimeoutMillis} in JSON, a number or
     *     {@code "never"}
     * @return these options
     */
    public GossipNodeOptions setBootstrapTimeout(Duration value) {
        return setMillis(BOOTSTRAP_TIMEOUT, value);
    }

    /**
     * Sets the policy for recovery from a lost quorum. Give all members the same value. A change needs a restart.
     *
     * @param value by default {@link QuorumRecovery#SAFE}; {@code safe} or {@code available} in JSON
     * @return these options
     */
    public GossipNodeOptions setQuorumRecovery(QuorumRecovery value) {
        return set(QUORUM_RECOVERY, value);
    }

    /**
     * Sets how long the quorum must be missing before {@link QuorumRecovery#AVAILABLE} recovers. A shorter timeout ends an
     * outage sooner, but mistakes more pauses and network partitions for crashes. A change needs a restart.
     *
     * @param value 5 s to 365 days, by default 15 s; {@code quorumRecoveryTimeoutMillis} in JSON
     * @return these options
     */
    public GossipNodeOptions setQuorumRecoveryTimeout(Duration value) {
        return setMillis(QUORUM_RECOVERY_TIMEOUT, value);
    }

    /**
     * Sets the limit on the size of consistent maps and counters. The leader's value applies, and writes that would grow
     * the state past it are rejected. A higher limit needs more heap on every member that can become a voter, and makes
     * snapshot transfers longer. A change needs a restart.
     *
     * @param value 1,048,576 to 1,099,511,627,776 bytes, by default 64 MiB
     * @return these options
     */
    public GossipNodeOptions setMaxConsistentBytes(long value) {
        return set(MAX_CONSISTENT_BYTES, value);
    }

    /** Sets whether SYN-ACK and ACK are taken only from addresses asked lately. */
    public GossipNodeOptions setSolicitedAnswersOnly(boolean value) {
        return set(SOLICITED_ANSWERS_ONLY, value);
    }

    /** Sets the time between two look-ups of the host names among the seed nodes: 1 to 86,400,000 ms. */
    public GossipNodeOptions setSeedRefreshMillis(long value) {
        return set(SEED_REFRESH, value);
    }
}
