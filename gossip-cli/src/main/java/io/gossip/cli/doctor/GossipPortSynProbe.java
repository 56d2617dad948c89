/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.DiagnosticEvidence.NodeReport;
import io.gossip.cli.doctor.DiagnosticEvidence.Udp;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.DatagramWriter;
import io.gossip.core.internal.wire.Decoded;
import io.gossip.core.internal.wire.DigestImage;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.internal.wire.MessageType;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.transport.internal.security.ReplayProtectedDatagramEncryption;
import io.gossip.transport.internal.security.SharedSecret;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tests a gossip port by sending a SYN from a separate socket, without completing the handshake.
 *
 * <p>The peers' member lists cannot show that a member is reachable, because responses pass through the firewall or NAT
 * mappings that the member itself has opened. The SYN carries no updates, so it does not change any member list, and
 * the response is discarded.
 *
 * <p>A member's reply limit may suppress the SYN-ACK to an unverified sender, but not the short BadCluster response.
 * The last attempt therefore uses a cluster id that does not exist.
 */
final class GossipPortSynProbe {
    private static final int MAX_DATAGRAM = 65_507;
    private static final int MAX_STREAM = 1 << 24;

    /** The probed member quotes this cluster id in a warning. */
    private static final String NO_CLUSTER = "a probe by gossip doctor; no action needed";

    /** Larger than one packet, even with jumbo frames. */
    private static final int LONG_BYTES = 9_500;

    private static final int SHORT = 0;

    private final NodeReport node;
    private final @Nullable SharedSecret secret;
    private final Duration timeout;

    /**
     * Creates a probe.
     *
     * @param node the examined member. Its cluster id is used only if gossip is encrypted or a peer has already
     *     responded to it, because it would otherwise count the probe as its first contact. Without the cluster id, a
     *     response shows only that some member is listening
     * @param secret the secret with which it encrypts, or null
     * @param timeout how long to wait for the response to each of three attempts
     */
    GossipPortSynProbe(NodeReport node, @Nullable SharedSecret secret, Duration timeout) {
        this.node = node;
        this.secret = secret;
        this.timeout = timeout;
    }

    /** Probes one address. Blocks for at most three times the timeout. */
    Udp probe(GossipAddress address) {
        return probe(address, SHORT);
    }

    /**
     * Probes a responsive address with large datagrams, up to the member's maximum size. Large and small datagrams
     * alternate twice to rule out random loss.
     *
     * @return the size of the large datagrams if only the small ones arrive, otherwise 0
     */
    int lostBytes(GossipAddress address) {
        int bytes = Math.min(LONG_BYTES, node.digest().limit());
        for (int turn = 0; turn < 2; turn++) {
            if (probe(address, bytes) != Udp.SILENT || probe(address) != Udp.RESPONDS) {
                return 0;
            }
        }
        return bytes;
    }

    private Udp probe(GossipAddress address, int bytes) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(address.socketAddress());
            for (int i = 0; i < 2 && (secret != null || node.health().answered()); i++) {
                Udp answer = attempt(socket, syn(node.clusterId(), bytes));
                if (answer != Udp.SILENT) {
                    return answer;
                }
            }
            return attempt(socket, syn(NO_CLUSTER, bytes)) == Udp.SILENT ? Udp.SILENT : Udp.RESPONDS;
        } catch (PortUnreachableException closed) {
            return Udp.REFUSED;
        } catch (IOException | IllegalArgumentException unreachable) {
            return Udp.SILENT;
        }
    }

    /**
     * Builds a SYN that is padded to almost the given size. The padding entries list the examined member with heartbeat
     * 0, so they carry no information.
     */
    private byte[] syn(String cluster, int bytes) {
        int paddingBytes = Math.max(0, bytes - synOfEntries(cluster, 0).length);
        return synOfEntries(cluster, paddingBytes / (node.self().wireLength() + 3 * Long.BYTES));
    }

    // Bypasses the codec, which would list each member only once.
    private byte[] synOfEntries(String cluster, int entries) {
        DigestImage digest = new DigestImage();
        digest.layout(Collections.nCopies(entries, node.self()));
        DatagramWriter writer = new DatagramWriter(MAX_DATAGRAM);
        writer.begin(ProtocolVersion.V0, MessageType.SYN);
        writer.digest(digest, 0);
        writer.clusterId(cluster);
        byte[] syn = writer.finish();
        return secret == null
                ? syn
                : new ReplayProtectedDatagramEncryption(node.clusterId(), List.of(secret), new SecureRandom())
                        .encrypt(syn);
    }

    private Udp attempt(DatagramSocket socket, byte[] syn) throws IOException {
        socket.send(new DatagramPacket(syn, syn.length));
        long deadline = System.nanoTime() + timeout.toNanos();
        byte[] buffer = new byte[MAX_DATAGRAM];
        for (long left = timeout.toNanos(); left > 0; left = deadline - System.nanoTime()) {
            socket.setSoTimeout((int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(left)));
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            try {
                socket.receive(packet);
            } catch (SocketTimeoutException silence) {
                return Udp.SILENT;
            }
            byte[] answer = Arrays.copyOf(buffer, packet.getLength());
            if (secret != null && ReplayProtectedDatagramEncryption.isEncrypted(answer)) {
                return Udp.RESPONDS; // the challenge that an encrypting member sends to every unknown sender
            }
            Decoded decoded = new MessageCodec(MAX_STREAM, new IdentityTable()).decode(answer);
            if (decoded instanceof Envelope envelope) {
                if (envelope.message() instanceof Message.SynAck) {
                    return Udp.RESPONDS;
                }
                if (envelope.message() instanceof Message.BadCluster) {
                    return Udp.OTHER_CLUSTER;
                }
            }
        }
        return Udp.SILENT;
    }
}
