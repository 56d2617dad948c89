/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.Evidence.NodeReport;
import io.gossip.cli.doctor.Evidence.Udp;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.message.Message;
import io.gossip.core.wire.DatagramWriter;
import io.gossip.core.wire.Decoded;
import io.gossip.core.wire.DigestImage;
import io.gossip.core.wire.Envelope;
import io.gossip.core.wire.IdentityTable;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.MessageType;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.transport.internal.security.DatagramEncryption;
import io.gossip.transport.internal.security.SharedSecret;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
 * Opens handshakes from a socket of its own, and does not go on with them. What peers say would not tell whether a node
 * can be reached: gossip comes back through any hole that the node itself has opened. The SYN tells no news, so
 * nobody is listed or believed because of it; the answer is looked at and forgotten.
 *
 * <p>A member may withhold a SYN-ACK from strangers, because of its reply limit, but not the short refusal of a foreign
 * cluster. So the last attempt names a cluster that does not exist.
 */
final class UdpProbe {
    private static final int MAX_DATAGRAM = 65_507;
    private static final int MAX_STREAM = 1 << 24;
    private static final String NO_CLUSTER = "gossip doctor asks whether anybody is here";

    /** More than one packet holds, jumbo frames included. */
    private static final int LONG_BYTES = 9_500;

    private static final int SHORT = 0;

    private final NodeReport node;
    private final @Nullable SharedSecret secret;
    private final Duration patience;

    /**
     * A probe.
     *
     * @param node the one that is examined. Handshakes are opened in its cluster only if it has met somebody, for it would count
     *     itself as met. Otherwise an answer shows only that some member is there
     * @param secret with which it seals; null if it does not
     * @param patience how long to wait for an answer to each of three attempts
     */
    UdpProbe(NodeReport node, @Nullable SharedSecret secret, Duration patience) {
        this.node = node;
        this.secret = secret;
        this.patience = patience;
    }

    /** Asks one address. Blocks for three times the patience at most. Returns what came back. */
    Udp ask(GossipAddress address) {
        return ask(address, SHORT);
    }

    /**
     * Asks an address that answers with datagrams that are long, but no longer than the node may send. Chance is ruled out by
     * asking by turns: long, short, long, short.
     *
     * @return their length if only the short ones arrive, else 0
     */
    int lostBytes(GossipAddress address) {
        int bytes = Math.min(LONG_BYTES, node.digest().limit());
        for (int turn = 0; turn < 2; turn++) {
            if (ask(address, bytes) != Udp.SILENT || ask(address) != Udp.ANSWERS) {
                return 0;
            }
        }
        return bytes;
    }

    private Udp ask(GossipAddress address, int bytes) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByAddress(address.ip()), address.port()));
            for (int i = 0; i < 2 && (secret != null || node.condition().answered()); i++) {
                Udp answer = attempt(socket, syn(node.clusterId(), bytes));
                if (answer != Udp.SILENT) {
                    return answer;
                }
            }
            return attempt(socket, syn(NO_CLUSTER, bytes)) == Udp.SILENT ? Udp.SILENT : Udp.ANSWERS;
        } catch (PortUnreachableException nobody) {
            return Udp.REFUSED;
        } catch (IOException | IllegalArgumentException unreachable) {
            return Udp.SILENT;
        }
    }

    /** Filled up to nearly so many bytes with an entry that tells nothing: the node has a heartbeat of 0. */
    private byte[] syn(String cluster, int bytes) {
        int room = Math.max(0, bytes - synOfEntries(cluster, 0).length);
        return synOfEntries(cluster, room / (node.self().wireLength() + 3 * Long.BYTES));
    }

    // Not by the codec, which names a member once.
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
                : new DatagramEncryption(node.clusterId(), List.of(secret), new SecureRandom()).encrypt(syn);
    }

    private Udp attempt(DatagramSocket socket, byte[] syn) throws IOException {
        socket.send(new DatagramPacket(syn, syn.length));
        long deadline = System.nanoTime() + patience.toNanos();
        byte[] buffer = new byte[MAX_DATAGRAM];
        for (long left = patience.toNanos(); left > 0; left = deadline - System.nanoTime()) {
            socket.setSoTimeout((int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(left)));
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            try {
                socket.receive(packet);
            } catch (SocketTimeoutException silence) {
                return Udp.SILENT;
            }
            byte[] answer = Arrays.copyOf(buffer, packet.getLength());
            if (secret != null && DatagramEncryption.isEncrypted(answer)) {
                return Udp.ANSWERS; // the question that a seal puts to every sender that it does not know
            }
            Decoded decoded = new MessageCodec(MAX_STREAM, new IdentityTable()).decode(answer);
            if (decoded instanceof Envelope envelope) {
                if (envelope.message() instanceof Message.SynAck) {
                    return Udp.ANSWERS;
                }
                if (envelope.message() instanceof Message.BadCluster) {
                    return Udp.OTHER_CLUSTER;
                }
            }
        }
        return Udp.SILENT;
    }
}
