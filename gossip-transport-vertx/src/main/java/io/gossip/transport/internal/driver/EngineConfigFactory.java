/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.config.internal.option.OptionException;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.signature.SignatureRules;
import io.gossip.core.signature.TrustedSigner;
import io.gossip.core.state.SharedInstances;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import java.time.Duration;

/**
 * Converts the options of a node into the configuration of its engine. Unset limits are derived from the heap size: any
 * sender of datagrams can exhaust them, so together they must leave memory for the application.
 */
public final class EngineConfigFactory {
    /** In the worst case, a decoded stream takes about nine times its size, in addition to two copies of its bytes. */
    private static final int STREAM_HEAP_DIVISOR = 32;

    /** Nodes in one process usually know the same members and keys, so they share those objects. */
    private static final SharedInstances SHARED = new SharedInstances(2_048);

    private EngineConfigFactory() {}

    public static GossipConfig of(GossipNodeOptions options, NodeIdentity self, Transport transport, long heapBytes) {
        return GossipConfig.builder(self, options.getClusterId())
                .protocolVersion(options.getProtocolVersion())
                .profile(options.getProfile())
                .gossipInterval(Duration.ofMillis(options.getGossipIntervalMillis()))
                .fanout(options.getFanout())
                .quickStart(true)
                .adaptive(true)
                .sharedInstances(SHARED)
                .pushPause(Duration.ofMillis(options.getPushPauseMillis()))
                .detector(new DetectorSettings(
                        options.getPhiThreshold(),
                        options.getSamplingWindow(),
                        Duration.ofMillis(options.getMaxIntervalMillis()),
                        Duration.ofMillis(options.getInitialIntervalMillis()),
                        options.getDetector()))
                .tombstoneGrace(Duration.ofMillis(options.getTombstoneGraceMillis()))
                .deadNodeGrace(Duration.ofMillis(options.getDeadNodeGraceMillis()))
                .maxMembers(options.getMaxMembers())
                .maxEntryBytes(options.getMaxEntryBytes())
                .maxStreamBytes(maxStreamBytes(options, heapBytes))
                .maxStateBytes(NodeSettings.of(options).maxStateBytes(heapBytes))
                .maxDatagramBytes(payloadBytes(options.getMaxDatagramBytes(), transport))
                .authenticated(requiresAuthentication(options))
                .replyLimitBytes(options.getReplyLimitBytes())
                .deadNodeMemory(options.getDeadNodeMemory())
                .solicitedAnswersOnly(options.isSolicitedAnswersOnly())
                .livenessPredicate(options.getLivenessPredicate())
                .signatures(new SignatureRules(
                        options.getSignatureForm(),
                        options.getTrustedSigners().stream()
                                .map(TrustedSigner::parse)
                                .toList()))
                .build();
    }

    /**
     * Returns whether only authenticated senders get responses. Those have proven both the secret and their address.
     */
    private static boolean requiresAuthentication(GossipNodeOptions options) {
        return NodeSettings.of(options).hasSecret() && options.getPlain() == PlainDatagrams.REFUSE;
    }

    private static int payloadBytes(int datagramBytes, Transport transport) {
        int payloadBytes = transport.payloadBytes(datagramBytes);
        int min = NodeOptionTable.MIN_DATAGRAM_BYTES + datagramBytes - payloadBytes;
        OptionException.unless(
                datagramBytes >= min,
                "maxDatagramBytes",
                "must be at least " + min + ", because encryption or the transport adds "
                        + (datagramBytes - payloadBytes) + " bytes, was " + datagramBytes);
        return payloadBytes;
    }

    /** {@return the dead node grace period as a number of rounds} */
    public static long gracePeriodRounds(GossipNodeOptions options) {
        return options.getDeadNodeGraceMillis() / options.getGossipIntervalMillis();
    }

    public static int maxStreamBytes(GossipNodeOptions options, long heapBytes) {
        Integer set = options.getMaxStreamBytes();
        return set != null ? set : maxStreamBytes(heapBytes);
    }

    public static int maxStreamBytes(long heapBytes) {
        return (int) Math.max(
                NodeOptionTable.MIN_STREAM_BYTES,
                Math.min(GossipNodeOptions.DEFAULT_MAX_STREAM_BYTES, heapBytes / STREAM_HEAP_DIVISOR));
    }
}
