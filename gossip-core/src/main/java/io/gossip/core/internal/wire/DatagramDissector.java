/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.wire.ProtocolVersion;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes datagrams down to their blocks and operations, for diagnostic tools. It uses the same reader as
 * {@link MessageCodec}, so it accepts and rejects the same datagrams for the same reasons.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class DatagramDissector {
    private final MessageReader reader;

    /**
     * Creates a dissector with its own buffers.
     *
     * @param maxStreamBytes the maximum decompressed length of one block stream, in bytes
     * @throws IllegalArgumentException if the limit is negative or above 2,147,352,577
     */
    public DatagramDissector(int maxStreamBytes) {
        this.reader = new MessageReader(maxStreamBytes, new IdentityTable(), false);
    }

    /**
     * Dissects one datagram.
     *
     * @param datagram arbitrary bytes; not retained
     * @return the structure of the datagram, or the reason why it is malformed
     */
    public Dissection dissect(byte[] datagram) {
        DissectionRecorder recorder = new DissectionRecorder();
        try {
            return anatomy(reader.read(datagram, recorder), recorder);
        } catch (MalformedDatagramException e) {
            return e.asValue();
        }
    }

    private static Dissection anatomy(Envelope envelope, DissectionRecorder recorder) {
        ProtocolVersion version = envelope.version();
        return switch (envelope.message()) {
            case Message.Syn syn ->
                new Dissection.Anatomy(
                        version, MessageType.SYN, digest(version, syn.digest(), recorder), syn.clusterId(), null);
            case Message.SynAck synAck -> {
                Dissection.DigestPart digest = digest(version, synAck.digest(), recorder);
                yield new Dissection.Anatomy(
                        version, MessageType.SYN_ACK, digest, null, delta(synAck.delta(), recorder));
            }
            case Message.Ack ack ->
                new Dissection.Anatomy(version, MessageType.ACK, null, null, delta(ack.delta(), recorder));
            case Message.BadCluster _ -> new Dissection.Anatomy(version, MessageType.BAD_CLUSTER, null, null, null);
        };
    }

    private static Dissection.DigestPart digest(ProtocolVersion version, Digest entries, DissectionRecorder recorder) {
        Dissection.@Nullable Stream stream = switch (version) {
            case V0, V2 -> null;
            case V1 -> recorder.nextStream();
        };
        Set<NodeIdentity> distinct = new HashSet<>();
        for (int i = 0; i < entries.size(); i++) {
            distinct.add(entries.identity(i));
        }
        return new Dissection.DigestPart(entries, distinct.size(), stream);
    }

    private static Dissection.DeltaPart delta(Delta delta, DissectionRecorder recorder) {
        return new Dissection.DeltaPart(recorder.nextStream(), recorder.ops(), delta.nodeDeltas());
    }
}
