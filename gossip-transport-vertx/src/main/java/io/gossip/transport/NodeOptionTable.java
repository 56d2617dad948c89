/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static io.gossip.transport.GossipNodeOptions.*;

import io.gossip.config.internal.type.OptionalTimeoutType;
import io.gossip.config.internal.type.PathType;
import io.gossip.config.internal.type.UnsignedLongType;
import io.gossip.core.detection.DetectorRule;
import io.gossip.core.engine.Profile;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.identity.Utf8;
import io.gossip.core.identity.Zones;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.signature.TrustedSigner;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionException;
import io.gossip.transport.option.OptionTable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The options of a node, one row each: a new one is a row here, its accessors in {@link GossipNodeOptions} and its use.
 * JSON, live changes, flag, environment variable, file key, schema and the table in the documents follow from the row. For
 * the modules of gossip.
 */
public final class NodeOptionTable {
    private static final String PUBLIC_KEY = "(\\p{XDigit}{64}|[A-Za-z0-9+/]{43})";
    private static final Pattern SECOND_SIGNER =
            Pattern.compile("(?s)@.*([^\\w.:/+=-]" + PUBLIC_KEY + "|" + PUBLIC_KEY + "=?@)");

    private static final int MAX_ID_BYTES = 1_024;
    static final int MIN_DATAGRAM_BYTES = 512;
    static final int MIN_STREAM_BYTES = 65_535;
    static final long MIN_STATE_BYTES = 1L << 20;
    private static final long HOUR = 3_600_000;
    private static final long YEAR = 365 * 24 * HOUR;

    /** All of them. */
    public static final OptionTable OPTIONS = new OptionTable(
            "",
            Map.of(
                    "listenAddress", "gossip-addr",
                    "advertiseAddress", "advertise-addr",
                    "seedNodes", "seed",
                    "trustedSigners", "trusted-signer",
                    "protocolVersion", "protocol",
                    "deadNodeGraceMillis", "dead-node-grace-period",
                    "tombstoneGraceMillis", "tombstone-grace-period",
                    "maxDatagramBytes", "max-datagram",
                    "receiveBufferBytes", "receive-buffer",
                    "replyLimitBytes", "reply-limit"));

    static final Option<String> NODE_ID = OPTIONS.fixed(
            "nodeId",
            Form.text(NodeOptionTable::checkNodeId),
            null,
            "identifier of the member, at most 1,024 bytes of ASCII without control characters"
                    + " (default: generated, server:ADDR-three-readable-words)");
    static final Option<Long> GENERATION = OPTIONS.fixed(
            "generation",
            new UnsignedLongType(),
            null,
            "must grow at each restart (default: start time in milliseconds)");
    static final Option<String> CLUSTER_ID = OPTIONS.fixed(
            "clusterId",
            Form.text(NodeOptionTable::checkClusterId),
            DEFAULT_CLUSTER_ID,
            "members with another id are refused");
    static final Option<String> ZONE = OPTIONS.fixed(
            "zone",
            Form.text(NodeOptionTable::checkZone),
            null,
            "failure domain of the member, such as an availability zone or a rack; Raft voters are spread over zones");
    static final Option<String> SECRET_FILE = OPTIONS.fixed(
            "secretFile",
            new PathType(),
            null,
            "secrets, one a line: the first seals what is sent, all open what comes, and nobody without one can join;"
                    + " read again when it changes (default: none, gossip is open to all)");
    static final Option<PlainDatagrams> PLAIN = OPTIONS.live(
            "plain",
            Form.word(PlainDatagrams.values(), PlainDatagrams::word),
            null,
            "with secrets, datagrams that are not sealed: refuse them, accept them, or send them, too (default: refuse)");
    static final Option<String> IDENTITY_KEY = OPTIONS.fixed(
            "identityKey",
            new PathType(),
            null,
            "Ed25519 key with which the member signs its state; 'gossip identity new' makes one (default: none)");
    static final Option<List<String>> TRUSTED_SIGNERS = OPTIONS.live(
            "trustedSigners",
            Form.texts(NodeOptionTable::checkSigner),
            List.of(),
            "public key, as KEY or KEY@NODE-ID: only state that one of these has signed is believed;"
                    + " the first comes and the last goes with a restart (default: none, all state is believed)");
    static final Option<SignatureForm> SIGNATURE_FORM = OPTIONS.fixed(
            "signatureForm",
            Form.word(SignatureForm.values(), SignatureForm::word),
            SignatureForm.OWN,
            "how state is signed and checked; compatible is the weaker pubkey_signature of other systems");
    static final Option<String> LISTEN_ADDRESS = OPTIONS.fixed(
            "listenAddress", Form.text(HostPort::parse), null, "where to listen (default: chosen by the seeds)");
    static final Option<String> ADVERTISE_ADDRESS = OPTIONS.fixed(
            "advertiseAddress", Form.text(HostPort::parse), null, "what other members use to reach this one");
    static final Option<List<String>> SEED_NODES =
            OPTIONS.live("seedNodes", Form.texts(NodeOptionTable::checkSeedNode), null, "first contacts");
    static final Option<Long> GOSSIP_INTERVAL = OPTIONS.live(
            "gossipIntervalMillis",
            Form.millis(1, HOUR),
            DEFAULT_GOSSIP_INTERVAL_MILLIS,
            "time between two rounds, like 100ms or 1s");
    static final Option<ProtocolChoice> PROTOCOL_VERSION = OPTIONS.live(
            "protocolVersion",
            Form.word(ProtocolChoice.values(), ProtocolChoice::word),
            DEFAULT_PROTOCOL_VERSION,
            "version used to initiate; auto: the best that each peer reads; v2: v0 for those that do not read it; replies echo the peer's");
    static final Option<Profile> PROFILE = OPTIONS.fixed(
            "profile",
            Form.word(Profile.values(), profile -> profile.name().toLowerCase(Locale.ROOT)),
            DEFAULT_PROFILE,
            "interop refuses what would harm Rust peers");

    static final Option<DetectorRule> DETECTOR = OPTIONS.live(
            "detector",
            Form.word(DetectorRule.values(), DetectorRule::word),
            DEFAULT_DETECTOR,
            "self-doubting: asks itself first whether it can hear, or reference: as Rust members do");
    static final Option<Double> PHI_THRESHOLD = OPTIONS.live(
            "phiThreshold",
            Form.above(0, 1_000),
            DEFAULT_PHI_THRESHOLD,
            "suspicion above which a member counts as dead");
    static final Option<Integer> SAMPLING_WINDOW = OPTIONS.live(
            "samplingWindow", Form.whole(1, 100_000), DEFAULT_SAMPLING_WINDOW, "heartbeat gaps remembered per member");
    static final Option<Long> MAX_INTERVAL = OPTIONS.live(
            "maxIntervalMillis",
            Form.millis(1, HOUR / 2),
            DEFAULT_MAX_INTERVAL_MILLIS,
            "longer heartbeat gaps are not recorded");
    static final Option<Long> INITIAL_INTERVAL = OPTIONS.live(
            "initialIntervalMillis",
            Form.millis(1, HOUR / 2),
            DEFAULT_INITIAL_INTERVAL_MILLIS,
            "the gap assumed before any was seen");
    static final Option<Long> DEAD_NODE_GRACE = OPTIONS.live(
            "deadNodeGraceMillis",
            Form.millis(1, YEAR),
            DEFAULT_DEAD_NODE_GRACE_MILLIS,
            "how long dead members are listed");
    static final Option<Long> TOMBSTONE_GRACE = OPTIONS.live(
            "tombstoneGraceMillis",
            Form.millis(1, YEAR),
            DEFAULT_TOMBSTONE_GRACE_MILLIS,
            "how long deleted keys are kept");
    static final Option<Integer> FANOUT =
            OPTIONS.live("fanout", Form.whole(1, 64), DEFAULT_FANOUT, "live members gossiped with in each round");
    static final Option<Long> PUSH_PAUSE = OPTIONS.live(
            "pushPauseMillis",
            Form.millis(0, 60_000),
            DEFAULT_PUSH_PAUSE_MILLIS,
            "what is new is sent at once, but no sooner than this after the last time; 0s = it waits for the next round");
    static final Option<Integer> MAX_MEMBERS =
            OPTIONS.live("maxMembers", Form.whole(1, 1_000_000), DEFAULT_MAX_MEMBERS, "most members listed");
    static final Option<Integer> DEAD_NODE_MEMORY = OPTIONS.live(
            "deadNodeMemory",
            Form.whole(0, 1_000_000),
            DEFAULT_DEAD_NODE_MEMORY,
            "removed members remembered, so that old news brings none of them back");
    static final Option<Integer> MAX_ENTRY_BYTES = OPTIONS.live(
            "maxEntryBytes", Form.bytes(1, 60_000), DEFAULT_MAX_ENTRY_BYTES, "largest key and value accepted");
    static final Option<Integer> MAX_STREAM_BYTES = OPTIONS.live(
            "maxStreamBytes",
            Form.bytes(MIN_STREAM_BYTES, 1 << 30),
            null,
            "most bytes that a compressed stream may expand to (default: 1/32 of the heap, at most 16MiB)");
    static final Option<Long> MAX_STATE_BYTES = OPTIONS.live(
            "maxStateBytes",
            Form.bytes(MIN_STATE_BYTES, 1L << 40),
            null,
            "limit for the keys and values of all members, plus 128 bytes per entry; "
                    + "at the limit, keys of dead members are evicted, then writes are rejected"
                    + " (default: 1/4 of the heap, at most 1GiB)");
    static final Option<Long> MAX_MAP_BYTES = OPTIONS.fixed(
            "maxMapBytes",
            Form.bytes(1L << 20, 1L << 40),
            null,
            "limit on the cluster manager's eventually consistent maps: keys, values and 200 bytes per entry;"
                    + " the smallest limit among the members applies"
                    + " (default: 1/4 of the heap, or max-state-bytes if that is set higher)");
    static final Option<Integer> MAX_DATAGRAM_BYTES = OPTIONS.fixed(
            "maxDatagramBytes",
            Form.bytes(MIN_DATAGRAM_BYTES, 65_507),
            DEFAULT_MAX_DATAGRAM_BYTES,
            "most bytes of a datagram that is sent");
    static final Option<Long> REPLY_LIMIT = OPTIONS.live(
            "replyLimitBytes",
            Form.bytes(0, 1L << 40),
            DEFAULT_REPLY_LIMIT_BYTES,
            "bytes per second for large answers to strangers, 0 = off");
    static final Option<Integer> RECEIVE_BUFFER_BYTES = OPTIONS.fixed(
            "receiveBufferBytes",
            Form.bytes(65_507, 1 << 26),
            DEFAULT_RECEIVE_BUFFER_BYTES,
            "the kernel's queue of datagrams that nobody read yet");
    static final Option<Boolean> PLAIN_SOCKET = OPTIONS.fixed(
            "plainSocket",
            Form.truth(),
            false,
            "whether UDP goes through the public socket of Vert.x, not the faster channel behind it");
    static final Option<Boolean> LIFE_LINE = OPTIONS.fixed(
            "lifeLine",
            Form.truth(),
            DEFAULT_LIFE_LINE,
            "whether idle TCP connections tell at once when the process of a member ends");
    static final Option<Integer> PEER_PORT = OPTIONS.fixed(
            "peerPort",
            Form.whole(0, 65_535),
            null,
            "TCP port for connections between members: life line, shared maps and Raft (default: any free port)");
    static final Option<Integer> LIFE_LINE_PORT =
            OPTIONS.fixed("lifeLinePort", Form.whole(0, 65_535), DEFAULT_LIFE_LINE_PORT, "former name of peer-port");
    static final Option<Integer> BUS_PORT = OPTIONS.fixed(
            "busPort", Form.whole(0, 65_535), 0, "TCP port of the cluster manager's event bus, 0 = any free port");
    static final Option<Boolean> LOCAL_DISCOVERY = OPTIONS.fixed(
            "localDiscovery",
            Form.truth(),
            true,
            "whether cluster managers without an address and seeds find each other on the loopback");
    static final Option<Integer> EXPECTED_MEMBERS = OPTIONS.fixed(
            "expectedMembers",
            Form.whole(1, 10_000),
            null,
            "how many members the first start has, for locks, counters and maps that hold in a partition (default: none)");
    static final Option<Long> LOCK_LEASE = OPTIONS.fixed(
            "lockLeaseMillis",
            Form.millis(3_000, 600_000),
            DEFAULT_LOCK_LEASE.toMillis(),
            "how long this member keeps its locks while it is silent");
    static final Option<Long> BOOTSTRAP_TIMEOUT = OPTIONS.fixed(
            "bootstrapTimeoutMillis",
            new OptionalTimeoutType(Form.millis(0, YEAR), NEVER.toMillis()),
            DEFAULT_BOOTSTRAP_TIMEOUT.toMillis(),
            "how long the Raft bootstrap waits for silent seed nodes, or never");
    static final Option<QuorumRecovery> QUORUM_RECOVERY = OPTIONS.fixed(
            "quorumRecovery",
            Form.word(QuorumRecovery.values(), QuorumRecovery::word),
            DEFAULT_QUORUM_RECOVERY,
            "recovery from a lost quorum; safe: only if nothing can be lost; available: also after a timeout");
    static final Option<Long> QUORUM_RECOVERY_TIMEOUT = OPTIONS.fixed(
            "quorumRecoveryTimeoutMillis",
            Form.millis(5_000, YEAR),
            DEFAULT_QUORUM_RECOVERY_TIMEOUT.toMillis(),
            "how long the quorum must be missing before quorum-recovery=available recovers");
    static final Option<Long> MAX_CONSISTENT_BYTES = OPTIONS.fixed(
            "maxConsistentBytes",
            Form.bytes(1L << 20, 1L << 40),
            DEFAULT_MAX_CONSISTENT_BYTES,
            "limit on the size of consistent maps and counters; the leader's value applies");
    static final Option<Boolean> SOLICITED_ANSWERS_ONLY = OPTIONS.fixed(
            "solicitedAnswersOnly",
            Form.truth(),
            DEFAULT_SOLICITED_ANSWERS_ONLY,
            "whether answers are taken only from addresses asked lately");
    static final Option<Long> RANDOM_SEED =
            OPTIONS.fixed("randomSeed", Form.whole(), null, "start value of the random generator, for tests");
    static final Option<Long> SEED_REFRESH = OPTIONS.live(
            "seedRefreshMillis",
            Form.millis(1, 24 * HOUR),
            DEFAULT_SEED_REFRESH_MILLIS,
            "time between two look-ups of the host names among the seed nodes");

    private NodeOptionTable() {}

    private static void checkNodeId(String name, String value) {
        OptionException.unless(
                !value.isEmpty()
                        && value.length() <= MAX_ID_BYTES
                        && value.chars().allMatch(c -> c >= ' ' && c < 127),
                name,
                Form.mustBe("1 to 1024 ASCII characters, none of them a control character", value));
    }

    private static void checkClusterId(String name, String value) {
        OptionException.unless(
                Utf8.isWellFormed(value) && Utf8.length(value) <= MAX_ID_BYTES,
                name,
                "must be well-formed text of at most 1024 bytes of UTF-8");
    }

    private static void checkZone(String name, String value) {
        OptionException.unless(
                Zones.isValid(value),
                name,
                Form.mustBe(
                        "1 to 63 ASCII letters, digits, '-', '_' or '.', with a letter or digit at each end", value));
    }

    private static void checkSigner(String name, String value) {
        // A node id may contain any character, so it would swallow further signers.
        OptionException.unless(
                !SECOND_SIGNER.matcher(value).find(),
                name,
                "must have one key per item; separate the keys with commas, or give a list");
        try {
            TrustedSigner.parse(value);
        } catch (IllegalArgumentException wrong) {
            throw new OptionException(name, String.valueOf(wrong.getMessage()));
        }
    }

    static void checkSeedNode(String name, String value) {
        OptionException.unless(
                HostPort.parse(name, value).port() != 0, name, "must have a port above 0, was '" + value + "'");
    }
}
