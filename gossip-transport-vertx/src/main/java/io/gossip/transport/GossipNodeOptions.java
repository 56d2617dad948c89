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
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.transport.internal.settings.ProcessSettings;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
public class GossipNodeOptions {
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
     * The {@linkplain #setBootstrapTimeout bootstrap timeout} that never expires, written {@code never} in
     * settings. It is 100 years long, so it can be converted to milliseconds or nanoseconds without overflow.
     */
    public static final Duration NEVER = Duration.ofDays(36_500);

    final OptionValues values;

    private @Nullable Predicate<NodeSnapshot> livenessPredicate;

    private @Nullable SeedSource seedSource;

    /** The listening and the advertised address of a running node that chose one of them itself; otherwise null. */
    @Nullable
    List<String> chosenAddresses;

    /** The defaults. */
    public GossipNodeOptions() {
        values = new OptionValues(OPTIONS);
    }

    /** A copy. */
    public GossipNodeOptions(GossipNodeOptions other) {
        values = new OptionValues(other.values);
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

    /** {@return identifier of the member; null: a readable, unique one is generated} */
    public @Nullable String getNodeId() {
        return values.find(NODE_ID);
    }

    /** Sets the identifier of the member: 1 to 1,024 ASCII characters, no control characters; null: generated. */
    public GossipNodeOptions setNodeId(@Nullable String value) {
        return set(NODE_ID, value);
    }

    /** {@return number that grows at each restart, unsigned; null: the wall clock's milliseconds at start} */
    public @Nullable Long getGeneration() {
        return values.find(GENERATION);
    }

    /** Sets an unsigned number that grows at each restart; null: the time of the start. */
    public GossipNodeOptions setGeneration(@Nullable Long value) {
        return set(GENERATION, value);
    }

    /**
     * {@return the configured listening address, or {@link #DEFAULT_LISTEN_ADDRESS} if there is none} An address that was chosen
     * automatically is available only from {@link GossipNode#listenAddress}.
     */
    public String getListenAddress() {
        return Objects.requireNonNullElse(values.find(LISTEN_ADDRESS), DEFAULT_LISTEN_ADDRESS);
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

    /** {@return what other members use to reach this one, {@code host:port}: unless set, the address it listens on} */
    public String getAdvertiseAddress() {
        return Objects.requireNonNullElse(advertiseAddressAsSet(), getListenAddress());
    }

    /**
     * Sets what other members use to reach this one, in the same forms; port 0, or null for all of it: as it listens.
     */
    public GossipNodeOptions setAdvertiseAddress(@Nullable String value) {
        return set(ADVERTISE_ADDRESS, value);
    }

    /** {@return first contacts, {@code host:port}, in the order given} */
    public List<String> getSeedNodes() {
        return Objects.requireNonNullElse(values.find(SEED_NODES), List.of());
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

    /** {@return the custom source of seeds; null for none} */
    public @Nullable SeedSource getSeedSource() {
        return seedSource;
    }

    /** Sets a source of further seeds, or removes it if null. It has no JSON form, and a change needs a restart. */
    public GossipNodeOptions setSeedSource(@Nullable SeedSource value) {
        seedSource = value;
        return this;
    }

    /** {@return whether a cluster manager without an address and seeds looks for others on the loopback} */
    public boolean isLocalDiscovery() {
        return values.get(LOCAL_DISCOVERY);
    }

    /**
     * Sets whether a cluster manager without an address and seeds takes the first free UDP port from 10000 to 10009 on the loopback,
     * and joins the members on the other ports. The default is true. If false, it uses only port 10000 and contacts nobody.
     * Only the cluster manager uses this option.
     */
    public GossipNodeOptions setLocalDiscovery(boolean value) {
        return set(LOCAL_DISCOVERY, value);
    }

    /** {@return in which version handshakes are opened; answers echo the peer's} */
    public ProtocolChoice getProtocolVersion() {
        return values.get(PROTOCOL_VERSION);
    }

    /** Sets the version in which handshakes are opened. */
    public GossipNodeOptions setProtocolVersion(ProtocolVersion value) {
        return setProtocolVersion(ProtocolChoice.always(value));
    }

    /** Sets how that version is chosen; in JSON {@code v0}, {@code v1}, {@code v2} or {@code auto}. */
    public GossipNodeOptions setProtocolVersion(ProtocolChoice value) {
        return set(PROTOCOL_VERSION, value);
    }

    /** {@return which peers the cluster may hold} */
    public Profile getProfile() {
        return values.get(PROFILE);
    }

    /** Sets which peers the cluster may hold; in JSON {@code interop} or {@code jvm}. */
    public GossipNodeOptions setProfile(Profile value) {
        return set(PROFILE, value);
    }

    /** {@return start value of the random generator; null: one from the system} */
    public @Nullable Long getRandomSeed() {
        return values.find(RANDOM_SEED);
    }

    /** Sets the start value of the random generator, for tests; null: one from the system. */
    public GossipNodeOptions setRandomSeed(@Nullable Long value) {
        return set(RANDOM_SEED, value);
    }

    /** {@return the extra condition for a live node to be handed to the live nodes handler; null for none} */
    public @Nullable Predicate<NodeSnapshot> getLivenessPredicate() {
        return livenessPredicate;
    }

    /**
     * Sets the extra condition for a live node to be handed to {@link GossipNode#liveNodesHandler}: a function of the
     * node state alone, called on the node's context; null for none. It has no JSON form.
     */
    public GossipNodeOptions setLivenessPredicate(@Nullable Predicate<NodeSnapshot> value) {
        livenessPredicate = value;
        return this;
    }

    /** {@return the cluster to be in; members with another id are refused} */
    public String getClusterId() {
        return values.get(CLUSTER_ID);
    }

    /** Sets the cluster to be in: at most 1,024 bytes of UTF-8, compared byte for byte. */
    public GossipNodeOptions setClusterId(String value) {
        return set(CLUSTER_ID, value);
    }

    /** {@return the failure domain of this member, or null if it has none} */
    public @Nullable String getZone() {
        return values.find(ZONE);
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

    /** {@return the file of secrets that datagrams are sealed with; null: they are not sealed} */
    public @Nullable String getSecretFile() {
        return values.find(SECRET_FILE);
    }

    /**
     * Sets the file of secrets, one a line: the first seals all datagrams of the node, all open those of others, and nobody
     * without one can join. The file is read when the node starts, and again when it changes. Null: datagrams are not sealed.
     */
    public GossipNodeOptions setSecretFile(@Nullable String value) {
        return set(SECRET_FILE, value);
    }

    /** {@return what a node with a file of secrets does about datagrams that are not sealed} */
    public PlainDatagrams getPlain() {
        return Objects.requireNonNullElse(values.find(PLAIN), PlainDatagrams.REFUSE);
    }

    /**
     * Sets what is done about datagrams that are not sealed, by a node with a {@linkplain #setSecretFile file of secrets}; in
     * JSON {@code refuse}, {@code accept} or {@code send}. Null: they are refused.
     */
    public GossipNodeOptions setPlain(@Nullable PlainDatagrams value) {
        return set(PLAIN, value);
    }

    /** {@return the file of the key that signs the node's state; null: it is not signed} */
    public @Nullable String getIdentityKey() {
        return values.find(IDENTITY_KEY);
    }

    /** Sets the file of the Ed25519 key with which the node signs its state; read when it starts. Null: it signs nothing. */
    public GossipNodeOptions setIdentityKey(@Nullable String value) {
        return set(IDENTITY_KEY, value);
    }

    /** {@return the public keys of those whose signed state is believed; empty: all state is} */
    public List<String> getTrustedSigners() {
        return values.get(TRUSTED_SIGNERS);
    }

    /**
     * Sets whose signature the state of another member needs to be seen here: public keys in hexadecimal or base64, each for
     * any node id, or as {@code KEY@NODE-ID} for one. Empty: all state is believed.
     */
    public GossipNodeOptions setTrustedSigners(List<String> value) {
        return set(TRUSTED_SIGNERS, value);
    }

    /** {@return the form in which state is signed and checked} */
    public SignatureForm getSignatureForm() {
        return values.get(SIGNATURE_FORM);
    }

    /** Sets the form in which state is signed and checked; in JSON {@code own}, the default, or {@code compatible}. */
    public GossipNodeOptions setSignatureForm(SignatureForm value) {
        return set(SIGNATURE_FORM, value);
    }

    /** {@return time between two rounds, ms} */
    public long getGossipIntervalMillis() {
        return values.get(GOSSIP_INTERVAL);
    }

    /** Sets the time between two rounds: 1 to 3,600,000 ms. */
    public GossipNodeOptions setGossipIntervalMillis(long value) {
        return set(GOSSIP_INTERVAL, value);
    }

    /** {@return what the failure detector makes of its own condition} */
    public DetectorRule getDetector() {
        return values.get(DETECTOR);
    }

    /**
     * Sets what the failure detector makes of its own condition; in JSON {@code self-doubting} or {@code reference}.
     */
    public GossipNodeOptions setDetector(DetectorRule value) {
        return set(DETECTOR, value);
    }

    /** {@return suspicion above which a member counts as dead, unitless, above 0 and at most 1,000} */
    public double getPhiThreshold() {
        return values.get(PHI_THRESHOLD);
    }

    /** Sets the suspicion above which a member counts as dead: above 0, at most 1,000. */
    public GossipNodeOptions setPhiThreshold(double value) {
        return set(PHI_THRESHOLD, value);
    }

    /** {@return heartbeat gaps remembered per member} */
    public int getSamplingWindow() {
        return values.get(SAMPLING_WINDOW);
    }

    /** Sets how many heartbeat gaps are remembered per member: 1 to 100,000. */
    public GossipNodeOptions setSamplingWindow(int value) {
        return set(SAMPLING_WINDOW, value);
    }

    /** {@return longer heartbeat gaps are not recorded, ms} */
    public long getMaxIntervalMillis() {
        return values.get(MAX_INTERVAL);
    }

    /** Sets the longest heartbeat gap that is recorded: 1 to 1,800,000 ms. */
    public GossipNodeOptions setMaxIntervalMillis(long value) {
        return set(MAX_INTERVAL, value);
    }

    /** {@return the heartbeat gap assumed before any was seen, ms} */
    public long getInitialIntervalMillis() {
        return values.get(INITIAL_INTERVAL);
    }

    /** Sets the heartbeat gap assumed before any was seen: 1 to 1,800,000 ms. */
    public GossipNodeOptions setInitialIntervalMillis(long value) {
        return set(INITIAL_INTERVAL, value);
    }

    /** {@return how long dead members are listed, ms; after half of it they are no longer gossiped on} */
    public long getDeadNodeGraceMillis() {
        return values.get(DEAD_NODE_GRACE);
    }

    /** Sets how long dead members are listed: 1 to 31,536,000,000 ms. */
    public GossipNodeOptions setDeadNodeGraceMillis(long value) {
        return set(DEAD_NODE_GRACE, value);
    }

    /** {@return how long tombstones are kept, ms} */
    public long getTombstoneGraceMillis() {
        return values.get(TOMBSTONE_GRACE);
    }

    /** Sets how long tombstones are kept: 1 to 31,536,000,000 ms. */
    public GossipNodeOptions setTombstoneGraceMillis(long value) {
        return set(TOMBSTONE_GRACE, value);
    }

    /** {@return live members gossiped with in each round} */
    public int getFanout() {
        return values.get(FANOUT);
    }

    /** Sets how many live members are gossiped with in each round: 1 to 64. */
    public GossipNodeOptions setFanout(int value) {
        return set(FANOUT, value);
    }

    /** {@return shortest time between two pushes of what is new, ms; 0 if it waits for the rounds} */
    public long getPushPauseMillis() {
        return values.get(PUSH_PAUSE);
    }

    /** Sets the shortest time between two pushes of what is new: 0 to 60,000 ms; 0: it waits for the rounds. */
    public GossipNodeOptions setPushPauseMillis(long value) {
        return set(PUSH_PAUSE, value);
    }

    /** {@return most members listed, this node included} */
    public int getMaxMembers() {
        return values.get(MAX_MEMBERS);
    }

    /** Sets how many members are listed at most: 1 to 1,000,000. */
    public GossipNodeOptions setMaxMembers(int value) {
        return set(MAX_MEMBERS, value);
    }

    /** {@return identities remembered after their removal} */
    public int getDeadNodeMemory() {
        return values.get(DEAD_NODE_MEMORY);
    }

    /** Sets how many identities are remembered after their removal: 0 to 1,000,000. */
    public GossipNodeOptions setDeadNodeMemory(int value) {
        return set(DEAD_NODE_MEMORY, value);
    }

    /** {@return most bytes of key and value together that this node accepts to write} */
    public int getMaxEntryBytes() {
        return values.get(MAX_ENTRY_BYTES);
    }

    /** Sets how long key and value may be together for this node to write them: 1 to 60,000 bytes. */
    public GossipNodeOptions setMaxEntryBytes(int value) {
        return set(MAX_ENTRY_BYTES, value);
    }

    /** {@return most bytes that one compressed stream of a message may expand to; null: what suits the heap at the start} */
    public @Nullable Integer getMaxStreamBytes() {
        return values.find(MAX_STREAM_BYTES);
    }

    /**
     * Sets what one compressed stream of a message may expand to: 65,535 to 1,073,741,824 bytes; null: a 32nd of the
     * largest heap of the JVM, at most {@link #DEFAULT_MAX_STREAM_BYTES}.
     */
    public GossipNodeOptions setMaxStreamBytes(@Nullable Integer value) {
        return set(MAX_STREAM_BYTES, value);
    }

    /** {@return most bytes held of all members, keys, values and 128 bytes per entry; null: what suits the heap} */
    public @Nullable Long getMaxStateBytes() {
        return values.find(MAX_STATE_BYTES);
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

    /** {@return the limit in bytes on the cluster manager's eventually consistent maps, or null for the default} */
    public @Nullable Long getMaxMapBytes() {
        return values.find(MAX_MAP_BYTES);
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

    /** {@return most bytes of a datagram that this node sends} */
    public int getMaxDatagramBytes() {
        return values.get(MAX_DATAGRAM_BYTES);
    }

    /** Sets the longest datagram that this node sends: 512 to 65,507 bytes. */
    public GossipNodeOptions setMaxDatagramBytes(int value) {
        return set(MAX_DATAGRAM_BYTES, value);
    }

    /** {@return bytes per second for large answers to addresses that are not those of live members; 0 means no limit} */
    public long getReplyLimitBytes() {
        return values.get(REPLY_LIMIT);
    }

    /**
     * Sets what large answers to addresses of no live member may take: 0 to 1,099,511,627,776 bytes a second; 0: no
     * limit.
     */
    public GossipNodeOptions setReplyLimitBytes(long value) {
        return set(REPLY_LIMIT, value);
    }

    /** {@return bytes of the UDP receive buffer, used by whoever makes the {@link UdpTransport}} */
    public int getReceiveBufferBytes() {
        return values.get(RECEIVE_BUFFER_BYTES);
    }

    /**
     * Sets the kernel's queue of datagrams that nobody read yet, which takes no memory of the JVM: 65,507 to
     * 67,108,864 bytes.
     */
    public GossipNodeOptions setReceiveBufferBytes(int value) {
        return set(RECEIVE_BUFFER_BYTES, value);
    }

    /** {@return whether UDP goes through the public socket of Vert.x, used by whoever makes the {@link UdpTransport}} */
    public boolean isPlainSocket() {
        return values.get(PLAIN_SOCKET);
    }

    /** Sets whether UDP goes through the public socket of Vert.x instead of the faster channel behind it. */
    public GossipNodeOptions setPlainSocket(boolean value) {
        return set(PLAIN_SOCKET, value);
    }

    /** {@return whether idle TCP connections to other members tell at once when a process ends} */
    public boolean isLifeLine() {
        return values.get(LIFE_LINE);
    }

    /**
     * Sets whether idle TCP connections to other members tell at once when a process ends. Without them, and over a
     * {@linkplain Transport#hasTcp transport without TCP}, silence alone decides.
     */
    public GossipNodeOptions setLifeLine(boolean value) {
        return set(LIFE_LINE, value);
    }

    /** {@return the TCP port for connections between members; 0 for any free port} */
    public int getPeerPort() {
        return Objects.requireNonNullElse(values.find(PEER_PORT), values.get(LIFE_LINE_PORT));
    }

    /**
     * Sets the TCP port for connections between members, which carries the life line, shared maps and Raft. The default, 0, takes
     * any free port. Other members learn it by gossip, and connect to it at the advertised host.
     */
    public GossipNodeOptions setPeerPort(int value) {
        return set(PEER_PORT, value);
    }

    /** {@return the same as {@link #getPeerPort}, under its former name} */
    public int getLifeLinePort() {
        return getPeerPort();
    }

    /** Sets the {@linkplain #setPeerPort peer port}, under its former name. */
    public GossipNodeOptions setLifeLinePort(int value) {
        return set(LIFE_LINE_PORT, value).set(PEER_PORT, null);
    }

    /** {@return the TCP port of the cluster manager's event bus; 0 for any free port} */
    public int getBusPort() {
        return values.get(BUS_PORT);
    }

    /**
     * Sets the TCP port of the event bus. The default, 0, takes any free port. A port in Vert.x's {@code EventBusOptions} takes
     * precedence. Only the cluster manager uses this option.
     */
    public GossipNodeOptions setBusPort(int value) {
        return set(BUS_PORT, value);
    }

    /** {@return how many members the first start of the cluster has; null for a cluster without consistent data} */
    public @Nullable Integer getExpectedMembers() {
        return values.find(EXPECTED_MEMBERS);
    }

    /**
     * Sets how many members the first start of the cluster has, for locks, counters and maps that hold in a partition. More than
     * half of them found the group that keeps these; with 1, the member without seed nodes does. Null: there is none.
     */
    public GossipNodeOptions setExpectedMembers(@Nullable Integer value) {
        return set(EXPECTED_MEMBERS, value);
    }

    /** {@return how long this member keeps its locks while it is silent} */
    public Duration getLockLease() {
        return Duration.ofMillis(values.get(LOCK_LEASE));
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

    /** {@return how long the Raft bootstrap waits for silent seed nodes, possibly {@link #NEVER}} */
    public Duration getBootstrapTimeout() {
        return Duration.ofMillis(values.get(BOOTSTRAP_TIMEOUT));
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

    /** {@return the policy for recovery from a lost quorum} */
    public QuorumRecovery getQuorumRecovery() {
        return values.get(QUORUM_RECOVERY);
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

    /** {@return how long the quorum must be missing before {@link QuorumRecovery#AVAILABLE} recovers} */
    public Duration getQuorumRecoveryTimeout() {
        return Duration.ofMillis(values.get(QUORUM_RECOVERY_TIMEOUT));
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

    /** {@return the limit in bytes on the size of consistent maps and counters} */
    public long getMaxConsistentBytes() {
        return values.get(MAX_CONSISTENT_BYTES);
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

    /** {@return whether SYN-ACK and ACK are taken only from addresses asked lately} */
    public boolean isSolicitedAnswersOnly() {
        return values.get(SOLICITED_ANSWERS_ONLY);
    }

    /** Sets whether SYN-ACK and ACK are taken only from addresses asked lately. */
    public GossipNodeOptions setSolicitedAnswersOnly(boolean value) {
        return set(SOLICITED_ANSWERS_ONLY, value);
    }

    /** {@return time between two look-ups of the host names among the seed nodes, ms} */
    public long getSeedRefreshMillis() {
        return values.get(SEED_REFRESH);
    }

    /** Sets the time between two look-ups of the host names among the seed nodes: 1 to 86,400,000 ms. */
    public GossipNodeOptions setSeedRefreshMillis(long value) {
        return set(SEED_REFRESH, value);
    }

    /** Rejects a plaintext policy without a secret file, because the user may wrongly assume that traffic is protected. */
    void checkPlaintextPolicy() {
        OptionException.unless(
                getSecretFile() != null || !values.isSet(PLAIN),
                "plain",
                "needs a secretFile, for without one all datagrams are plain");
    }

    /** {@return all options that have a value, as the JSON constructor reads them} */
    public JsonObject toJson() {
        return values.toJson();
    }

    /** {@return what was set; null if nothing was} */
    @Nullable
    String advertiseAddressAsSet() {
        return values.find(ADVERTISE_ADDRESS);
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

    /** {@return whether the node has a seed other than itself, or a seed source} The ports of local discovery do not count. */
    public boolean hasSeeds() {
        return seedSource != null || !otherSeedNodes().isEmpty();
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
