/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.signature.SignatureRules;
import io.gossip.core.signature.TrustedSigner;
import io.gossip.core.state.SharedInstances;
import io.gossip.transport.option.OptionException;
import java.time.Duration;

/**
 * The options of a node as its engine takes them. Limits that nobody set follow from the heap: everybody who can send us a
 * datagram can use a limit up to the full, so together they must leave room for the rest.
 */
final class EngineConfigFactory {
    /** Objects made of the most wasteful stream take about nine times its bytes, besides two copies of these. */
    private static final int STREAM_SHARE = 32;

    private static final int STATE_SHARE = 4;

    /** Members in one process mostly know the same others, with the same keys. */
    private static final SharedInstances SHARED = new SharedInstances(2_048);

    private EngineConfigFactory() {}

    static GossipConfig of(GossipNodeOptions options, NodeIdentity self, Transport transport) {
        long heapBytes = Runtime.getRuntime().maxMemory();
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
                .maxStateBytes(maxStateBytes(options, heapBytes))
                .maxDatagramBytes(payloadBytes(options.getMaxDatagramBytes(), transport))
                .authenticated(isClosed(options))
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

    /** Whether no stranger is answered at all: whoever is has shown that he knows the secret, and is where he says he is. */
    private static boolean isClosed(GossipNodeOptions options) {
        return options.getSecretFile() != null && options.getPlain() == PlainDatagrams.REFUSE;
    }

    private static int payloadBytes(int datagramBytes, Transport transport) {
        int payloadBytes = transport.payloadBytes(datagramBytes);
        int least = NodeOptionTable.MIN_DATAGRAM_BYTES + datagramBytes - payloadBytes;
        OptionException.unless(
                datagramBytes >= least,
                "maxDatagramBytes",
                "must be at least " + least + ", for the transport adds " + (datagramBytes - payloadBytes) + ", was "
                        + datagramBytes);
        return payloadBytes;
    }

    static int maxStreamBytes(GossipNodeOptions options, long heapBytes) {
        Integer set = options.getMaxStreamBytes();
        return set != null ? set : maxStreamBytes(heapBytes);
    }

    static long maxStateBytes(GossipNodeOptions options, long heapBytes) {
        Long set = options.getMaxStateBytes();
        return set != null ? set : maxStateBytes(heapBytes);
    }

    static int maxStreamBytes(long heapBytes) {
        return (int) Math.max(
                NodeOptionTable.MIN_STREAM_BYTES,
                Math.min(GossipNodeOptions.DEFAULT_MAX_STREAM_BYTES, heapBytes / STREAM_SHARE));
    }

    static long maxStateBytes(long heapBytes) {
        return Math.max(
                NodeOptionTable.MIN_STATE_BYTES,
                Math.min(GossipNodeOptions.DEFAULT_MAX_STATE_BYTES, heapBytes / STATE_SHARE));
    }
}
