/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.Profile;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.transport.QuorumRecovery;
import io.gossip.transport.StartHold;
import java.time.Duration;

/** The default values of a node's options, which {@code GossipNodeOptions} documents. */
public final class NodeDefaults {
    public static final String DEFAULT_LISTEN_ADDRESS = "127.0.0.1:10000";
    public static final ProtocolChoice DEFAULT_PROTOCOL_VERSION = ProtocolChoice.AUTO;
    public static final Profile DEFAULT_PROFILE = Profile.INTEROP;
    public static final String DEFAULT_CLUSTER_ID = "default-cluster";
    public static final long DEFAULT_GOSSIP_INTERVAL_MILLIS = 1_000;
    public static final double DEFAULT_PHI_THRESHOLD = 8.0;
    public static final int DEFAULT_SAMPLING_WINDOW = 1_000;
    public static final long DEFAULT_MAX_INTERVAL_MILLIS = 10_000;
    public static final long DEFAULT_INITIAL_INTERVAL_MILLIS = 5_000;
    public static final long DEFAULT_DEAD_NODE_GRACE_MILLIS = 86_400_000L;
    public static final long DEFAULT_TOMBSTONE_GRACE_MILLIS = 600_000;
    public static final int DEFAULT_FANOUT = 3;
    public static final long DEFAULT_PUSH_PAUSE_MILLIS = 20;
    public static final DetectorRule DEFAULT_DETECTOR = DetectorSettings.DEFAULT_RULE;
    public static final int DEFAULT_MAX_MEMBERS = 10_000;
    public static final int DEFAULT_DEAD_NODE_MEMORY = 5_000;
    public static final int DEFAULT_MAX_ENTRY_BYTES = 32_768;
    public static final int DEFAULT_MAX_STREAM_BYTES = 16_777_216;
    public static final long DEFAULT_MAX_STATE_BYTES = 1_073_741_824L;
    public static final int DEFAULT_MAX_DATAGRAM_BYTES = 65_507;
    public static final long DEFAULT_REPLY_LIMIT_BYTES = 1_048_576;
    public static final int DEFAULT_RECEIVE_BUFFER_BYTES = 1024 * 1024;
    public static final boolean DEFAULT_LIFE_LINE = true;
    public static final boolean DEFAULT_SOLICITED_ANSWERS_ONLY = false;
    public static final long DEFAULT_SEED_REFRESH_MILLIS = 15_000;
    public static final Duration DEFAULT_LOCK_LEASE = Duration.ofSeconds(5);
    public static final Duration DEFAULT_SINGLETON_MAX_BLOCKED_TIME = Duration.ofSeconds(60);
    public static final StartHold DEFAULT_START_HOLD = StartHold.MEMBERS;
    public static final QuorumRecovery DEFAULT_QUORUM_RECOVERY = QuorumRecovery.SAFE;
    public static final Duration DEFAULT_QUORUM_RECOVERY_TIMEOUT = Duration.ofSeconds(15);
    public static final long DEFAULT_MAX_CONSISTENT_BYTES = 64L << 20;
    public static final Duration NEVER = Duration.ofDays(36_500);
    public static final Duration DEFAULT_BOOTSTRAP_TIMEOUT = NEVER;

    private NodeDefaults() {}
}
