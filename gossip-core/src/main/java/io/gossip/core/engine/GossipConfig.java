/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.ConfigValueChecks.between;
import static io.gossip.core.engine.ConfigValueChecks.require;
import static io.gossip.core.engine.ConfigValueChecks.requireSame;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.membership.MemberCapabilityAnnouncement;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.signature.SignatureRules;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.state.SharedInstances;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one engine: its identity, gossip interval, failure detector and limits. The {@link #builder}
 * validates every value, so that no setting can fail at run time.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class GossipConfig {
    private final Builder settings;

    private GossipConfig(Builder settings) {
        this.settings = settings;
    }

    /**
     * Returns a builder with the default settings.
     *
     * @param self this node's identity
     * @param clusterId the id of the cluster, which is compared byte for byte
     * @throws IllegalArgumentException if an id exceeds 1,024 bytes, the cluster id is not valid Unicode, or the
     *     address is not a unicast address
     */
    public static Builder builder(NodeIdentity self, String clusterId) {
        return new Builder(self, clusterId);
    }

    /** {@return a builder that starts from these settings} */
    public Builder toBuilder() {
        return settings.copy();
    }

    /**
     * Checks that a running engine can switch to another configuration. The following cannot change: the identity,
     * cluster id, profile, max datagram bytes, solicited answers only, liveness predicate, shared instances, the
     * signature form, and whether signatures are required.
     *
     * @throws IllegalArgumentException if one of them differs; the message names the first
     */
    public void requireSameForLife(GossipConfig wanted) {
        requireSame("self", self(), wanted.self());
        requireSame("cluster id", clusterId(), wanted.clusterId());
        requireSame("profile", profile(), wanted.profile());
        requireSame("max datagram bytes", maxDatagramBytes(), wanted.maxDatagramBytes());
        requireSame("solicited answers only", solicitedAnswersOnly(), wanted.solicitedAnswersOnly());
        requireSame("liveness predicate", livenessPredicate(), wanted.livenessPredicate());
        requireSame("shared instances", sharedInstances(), wanted.sharedInstances());
        SignatureRules rules = wanted.signatures();
        requireSame("signature form", signatures().form(), rules.form());
        requireSame("signatures required", signatures().areRequired(), rules.areRequired());
    }

    /**
     * Checks that a node with this configuration may set a key to a value. The state limit is not checked.
     *
     * @throws RefusedWriteException if the write would be rejected
     */
    public void requireWritable(String key, String value) {
        LocalWriteValidator.checkUserKey(key, this);
        new LocalWriteValidator(this).checkEntry(key, value);
    }

    /** {@return this node's identity} */
    public NodeIdentity self() {
        return settings.self;
    }

    /** {@return the id of the cluster that this node belongs to} */
    public String clusterId() {
        return settings.clusterId;
    }

    /** {@return how this node chooses the protocol version of its SYNs} Responses use the version of the request. */
    public ProtocolChoice protocolVersion() {
        return settings.protocolVersion;
    }

    /** {@return which implementations the cluster may contain} */
    public Profile profile() {
        return settings.profile;
    }

    /** {@return the time between two gossip rounds} */
    public Duration gossipInterval() {
        return settings.gossipInterval;
    }

    /** {@return the number of live members that are contacted in each round} */
    public int fanout() {
        return settings.fanout;
    }

    /** {@return the minimum time between two eager pushes, or zero if updates wait for the rounds} */
    public Duration pushPause() {
        return settings.pushPause;
    }

    /**
     * {@return the capabilities that a member with this configuration should announce in {@code gossip:can}} Once
     * that key is set, the engine keeps it current.
     */
    public String abilities() {
        boolean pushes = !settings.pushPause.isZero();
        long intervalMillis = Math.max(1, settings.gossipInterval.toMillis());
        return new MemberCapabilityAnnouncement(pushes, pushes, settings.quickStart ? intervalMillis : 0).toString();
    }

    /** {@return whether this node uses faster first rounds and additional SYNs, so that it and others join sooner} */
    public boolean quickStart() {
        return settings.quickStart;
    }

    /**
     * {@return whether the engine adapts to packet loss} It then limits its deltas for each peer to the size that
     * arrives there, and repeats catch-up requests after the measured round-trip time, for which it needs
     * {@link Effect.WakeLater}. This is off by default, as in chitchat, and a node turns it on.
     */
    public boolean adaptive() {
        return settings.adaptive;
    }

    /** {@return the settings of the failure detector} */
    public DetectorSettings detector() {
        return settings.detector;
    }

    /** {@return how long tombstones and values with a time to live are kept} */
    public Duration tombstoneGrace() {
        return settings.tombstoneGrace;
    }

    /** {@return how long dead members stay listed} After half of this period, they are no longer relayed. */
    public Duration deadNodeGrace() {
        return settings.deadNodeGrace;
    }

    /** {@return the minimum time between two garbage collections of this node's own tombstones} */
    public Duration ownCollectionInterval() {
        Duration max = Duration.ofSeconds(60);
        return settings.tombstoneGrace.compareTo(max) < 0 ? settings.tombstoneGrace : max;
    }

    /** {@return the maximum number of listed members, including this node} */
    public int maxMembers() {
        return settings.maxMembers;
    }

    /** {@return the maximum size of a key and its value that this node writes, in bytes} */
    public int maxEntryBytes() {
        return settings.maxEntryBytes;
    }

    /** {@return the maximum decompressed size of one stream in a message, in bytes} */
    public int maxStreamBytes() {
        return settings.maxStreamBytes;
    }

    /**
     * {@return the state limit: the maximum bytes of all members' keys and values, plus 128 per entry} At the limit, the keys of
     * dead members are evicted, and then data that grows the state is rejected. Control keys have a reserve beyond it.
     */
    public long maxStateBytes() {
        return settings.maxStateBytes;
    }

    /** {@return the maximum size of a datagram that this node sends, in bytes} */
    public int maxDatagramBytes() {
        return settings.maxDatagramBytes;
    }

    /** {@return the bytes per second for large responses to senders that are not live members, or 0 for no limit} */
    public long replyLimitBytes() {
        return settings.replyLimitBytes;
    }

    /** {@return the number of removed members whose identity and last heartbeat are kept} */
    public int deadNodeMemory() {
        return settings.deadNodeMemory;
    }

    /** {@return whether a SYN-ACK or ACK is accepted only from an address that was recently sent a SYN or SYN-ACK} */
    public boolean solicitedAnswersOnly() {
        return settings.solicitedAnswersOnly;
    }

    /** {@return whether the transport authenticates datagrams, so that there are no unverified senders} */
    public boolean authenticated() {
        return settings.authenticated;
    }

    /** {@return the extra condition for publishing a live node in {@link Effect.LiveNodesChanged}, or null for none} */
    public @Nullable Predicate<NodeSnapshot> livenessPredicate() {
        return settings.livenessPredicate;
    }

    /** {@return the pool through which the nodes of this JVM share equal objects, or null if nothing is shared} */
    public @Nullable SharedInstances sharedInstances() {
        return settings.sharedInstances;
    }

    /** {@return the signature form and the trusted signers} */
    public SignatureRules signatures() {
        return settings.signatures;
    }

    /**
     * A builder of configurations. Setters throw {@link IllegalArgumentException} for a value outside the stated range.
     *
     * <p><b>Threads:</b> confined to one thread.
     */
    public static final class Builder implements Cloneable {
        private final NodeIdentity self;
        private final String clusterId;
        private ProtocolChoice protocolVersion = ProtocolChoice.V0;
        private Profile profile = Profile.INTEROP;
        private Duration gossipInterval = Duration.ofSeconds(1);
        private int fanout = 3;
        private Duration pushPause = Duration.ZERO;
        private boolean quickStart;
        private boolean adaptive;
        private DetectorSettings detector = DetectorSettings.DEFAULT;
        private Duration tombstoneGrace = Duration.ofMinutes(10);
        private Duration deadNodeGrace = Duration.ofHours(24);
        private int maxMembers = 10_000;
        private int maxEntryBytes = 32_768;
        private int maxStreamBytes = 16 * 1024 * 1024;
        private long maxStateBytes = 1L << 30;
        private int maxDatagramBytes = 65_507;
        private long replyLimitBytes = 1024 * 1024;
        private int deadNodeMemory = 5_000;
        private boolean solicitedAnswersOnly;
        private boolean authenticated;
        private @Nullable Predicate<NodeSnapshot> livenessPredicate;
        private @Nullable SharedInstances sharedInstances;
        private SignatureRules signatures = SignatureRules.DEFAULT;

        private Builder(NodeIdentity self, String clusterId) {
            this.self = self;
            this.clusterId = clusterId;
            require(
                    Utf8.isWellFormed(clusterId),
                    "cluster id must be valid Unicode text, but contains an unpaired surrogate");
            require(
                    Utf8.length(clusterId) <= 1_024,
                    "cluster id must be at most 1024 bytes of UTF-8, was " + Utf8.length(clusterId));
            require(
                    Utf8.length(self.nodeId()) <= 1_024,
                    "node id must be at most 1024 bytes of UTF-8, was " + Utf8.length(self.nodeId()));
            require(
                    !self.gossipAddress().isWildcard(),
                    "the advertised address of " + self + " is a wildcard;"
                            + " advertise an IP address at which other members can reach this node");
            require(
                    !self.gossipAddress().isGroup(),
                    "the advertised address of " + self + " is a multicast or broadcast address;"
                            + " advertise a unicast address at which other members can reach this node");
        }

        private Builder copy() {
            try {
                return (Builder) clone();
            } catch (CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }

        /** Sets the protocol version in which this node starts handshakes. The default is V0. */
        public Builder protocolVersion(ProtocolVersion value) {
            return protocolVersion(ProtocolChoice.always(value));
        }

        /** Sets how this node chooses the protocol version in which it starts handshakes. The default is V0. */
        public Builder protocolVersion(ProtocolChoice value) {
            protocolVersion = value;
            return this;
        }

        /** Sets which implementations the cluster may contain. The default is {@link Profile#INTEROP}. */
        public Builder profile(Profile value) {
            profile = value;
            return this;
        }

        /**
         * Sets the time between two rounds, from 1 ms to 1 h. The default is 1 s. A shorter interval detects failures
         * sooner and costs more traffic.
         */
        public Builder gossipInterval(Duration value) {
            gossipInterval = between("gossip interval", value, Duration.ofMillis(1), Duration.ofHours(1));
            return this;
        }

        /**
         * Sets the number of live members that are contacted in each round, from 1 to 64. The default is 3. A higher
         * fanout spreads updates in fewer rounds and costs more traffic.
         */
        public Builder fanout(int value) {
            fanout = (int) between("fanout", value, 1, 64);
            return this;
        }

        /**
         * Sets the minimum time between two eager pushes, up to 1 min. A typical value is 20 ms. The default is zero,
         * which disables eager push, because it requires the driver to handle {@link Effect.WakeLater}.
         */
        public Builder pushPause(Duration value) {
            pushPause = between("push pause", value, Duration.ZERO, Duration.ofMinutes(1));
            return this;
        }

        /**
         * Sets {@link GossipConfig#quickStart()}. The default is false, because it requires the driver to schedule each
         * round by {@link Gossiper#nextRoundNanos}.
         */
        public Builder quickStart(boolean value) {
            quickStart = value;
            return this;
        }

        /** Sets {@link GossipConfig#adaptive()}. */
        public Builder adaptive(boolean value) {
            adaptive = value;
            return this;
        }

        /** Sets the settings of the failure detector. The default is {@link DetectorSettings#DEFAULT}. */
        public Builder detector(DetectorSettings value) {
            detector = value;
            return this;
        }

        /**
         * Sets how long tombstones and expiring values are kept, from 1 ms to 365 days. The default is 10 min. A member
         * that is unreachable for longer may have to fetch whole states again.
         */
        public Builder tombstoneGrace(Duration value) {
            tombstoneGrace = between("tombstone grace period", value, Duration.ofMillis(1), Duration.ofDays(365));
            return this;
        }

        /**
         * Sets how long dead members stay listed, from 1 ms to 365 days. The default is 24 h. A longer period makes
         * digests larger in a cluster with many restarts.
         */
        public Builder deadNodeGrace(Duration value) {
            deadNodeGrace = between("dead node grace period", value, Duration.ofMillis(1), Duration.ofDays(365));
            return this;
        }

        /** Sets the maximum number of listed members, from 1 to 1,000,000. The default is 10,000. */
        public Builder maxMembers(int value) {
            maxMembers = (int) between("max members", value, 1, 1_000_000);
            return this;
        }

        /** Sets the maximum bytes of a key and its value in a local write, from 1 to 60,000. The default is 32,768. */
        public Builder maxEntryBytes(int value) {
            maxEntryBytes = (int) between("max entry bytes", value, 1, LocalWriteValidator.HIGHEST_ENTRY_LIMIT);
            return this;
        }

        /** Sets the maximum decompressed bytes of one stream, from 65,535 to 1 GiB. The default is 16 MiB. */
        public Builder maxStreamBytes(int value) {
            maxStreamBytes = (int) between("max stream bytes", value, 65_535, 1 << 30);
            return this;
        }

        /**
         * Sets the {@linkplain GossipConfig#maxStateBytes() state limit}, from 1 MiB to 1 TiB. The default is 1 GiB.
         */
        public Builder maxStateBytes(long value) {
            maxStateBytes = between("max state bytes", value, 1L << 20, 1L << 40);
            return this;
        }

        /**
         * Sets the maximum bytes of a sent datagram, from 512 to 65,507. The default is 65,507. Datagrams above the
         * path MTU are fragmented, and smaller ones need more round trips for a large state.
         */
        public Builder maxDatagramBytes(int value) {
            maxDatagramBytes = (int) between("max datagram bytes", value, 512, 65_507);
            return this;
        }

        /**
         * Sets the bytes per second for large responses to senders that are not live members, or 0 for no limit. The
         * default is 1 MiB. The limit bounds traffic amplification with forged source addresses.
         */
        public Builder replyLimitBytes(long value) {
            replyLimitBytes = between("reply limit", value, 0, 1L << 40);
            return this;
        }

        /** Sets the number of removed members that are remembered, from 0 to 1,000,000. The default is 5,000. */
        public Builder deadNodeMemory(int value) {
            deadNodeMemory = (int) between("dead node memory", value, 0, 1_000_000);
            return this;
        }

        /** Sets {@link GossipConfig#solicitedAnswersOnly()}. The default is false. */
        public Builder solicitedAnswersOnly(boolean value) {
            solicitedAnswersOnly = value;
            return this;
        }

        /**
         * Sets whether the transport authenticates the sender and the source address of each datagram. If it does, the
         * limits for unverified senders do not apply. The default is false.
         */
        public Builder authenticated(boolean value) {
            authenticated = value;
            return this;
        }

        /** Sets the extra condition for publishing a live node, or null for none, which is the default. */
        public Builder livenessPredicate(@Nullable Predicate<NodeSnapshot> value) {
            livenessPredicate = value;
            return this;
        }

        /**
         * Sets the pool through which the nodes of this JVM share equal objects. Pass the same pool to all of them. The
         * default is null, which shares nothing.
         */
        public Builder sharedInstances(@Nullable SharedInstances value) {
            sharedInstances = value;
            return this;
        }

        /** Sets the signature form and the trusted signers. By default, all state is accepted, signed or not. */
        public Builder signatures(SignatureRules value) {
            signatures = value;
            return this;
        }

        /**
         * {@return the configuration}
         *
         * @throws IllegalArgumentException if the maximum datagram is too small for the node id and the cluster id
         */
        public GossipConfig build() {
            int needed = 2 * self.wireLength() + Utf8.length(clusterId) + 128;
            require(
                    maxDatagramBytes >= needed,
                    "maxDatagramBytes leaves " + maxDatagramBytes
                            + " bytes for a message, but this node id and cluster id need " + needed
                            + "; raise that option (max-datagram) by at least " + (needed - maxDatagramBytes)
                            + ", or shorten the ids");
            return new GossipConfig(copy());
        }
    }
}
