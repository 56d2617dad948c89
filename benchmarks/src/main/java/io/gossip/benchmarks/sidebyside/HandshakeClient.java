/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Measures the CPU time per handshake of several {@link ServeRun} processes, for {@code benchmarks/release}. It sends SYNs in
 * which every heartbeat is fresh, to one server at a time.
 *
 * <p>Like the Rust client {@code udp-pingpong}, it writes the wire format itself, which keeps it faster than the servers and
 * independent of the code under test.
 */
public final class HandshakeClient {
    private static final short MAGIC = (short) 0xb053;
    private static final byte SYN = 0;
    private static final byte SYN_ACK = 1;
    private static final byte BUCKETS = 1;
    private static final int HEADER_BYTES = 4;
    private static final int IPV4_ADDRESS_BYTES = 7;
    private static final int MAX_BUCKET_MEMBERS = 64;
    private static final int ORDER_BITS = 30;
    private static final int MAX_IN_FLIGHT = 16;
    private static final int SERVER_BUFFER_BYTES = 131_072;
    private static final int WARM_UP_TURNS = 10;
    private static final byte[] CLUSTER_ID = BenchNodes.CLUSTER_ID.getBytes(StandardCharsets.UTF_8);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(byte[] identity, long fingerprint, long heartbeat, long lastGcVersion, long maxVersion) {}

    private final String side;
    private final ProcessHandle server;
    private final DatagramSocket socket;
    private final boolean isV2;
    private final List<Entry> entries = new ArrayList<>();
    private final ByteBuffer syn = ByteBuffer.allocate(65_536).order(ByteOrder.LITTLE_ENDIAN);
    private final ByteBuffer reply = ByteBuffer.allocate(65_536).order(ByteOrder.LITTLE_ENDIAN);
    private long beats;

    private HandshakeClient(String[] target, boolean isV2) throws IOException {
        this.side = target[0];
        this.server = ProcessHandle.of(Long.parseLong(target[1])).orElseThrow();
        this.isV2 = isV2;
        socket = new DatagramSocket(Integer.parseInt(target[3]), InetAddress.getLoopbackAddress());
        socket.connect(InetAddress.getLoopbackAddress(), Integer.parseInt(target[2]));
        socket.setReceiveBufferSize(4 << 20);
        socket.setSoTimeout(10_000);
    }

    /**
     * Prints a line for {@code benchmarks/table.awk} per server and turn.
     *
     * @param args the row's label, the protocol version (0 or 2), the number of turns, the milliseconds per turn, and {@code
     *     SIDE:PID:PORT:CLIENT_PORT} for each server
     * @throws IOException if a server does not respond
     */
    public static void main(String[] args) throws IOException {
        List<HandshakeClient> clients = new ArrayList<>();
        for (String target : Arrays.copyOfRange(args, 4, args.length)) {
            HandshakeClient client = new HandshakeClient(target.split(":", -1), args[1].equals("2"));
            client.fetchDigest();
            clients.add(client);
        }
        for (int turn = -WARM_UP_TURNS; turn < Integer.parseInt(args[2]); turn++) {
            for (HandshakeClient client : clients) {
                double micros = client.cpuMicrosPerHandshake(Long.parseLong(args[3]));
                if (turn >= 0) {
                    System.out.printf(Locale.ROOT, "%s\t%s\tµs\t%.2f%n", args[0], client.side, micros);
                }
            }
            Collections.reverse(clients); // A steady drift in the machine's speed then favors no side.
        }
    }

    /** Learns the server's digest from its response to an empty V0 SYN. */
    private void fetchDigest() throws IOException {
        send(false);
        receive();
        beats = 0; // The server's own heartbeat rises by one per SYN, and the client must not get ahead of it.
        int count = Short.toUnsignedInt(reply.position(HEADER_BYTES).getShort());
        for (int i = 0; i < count; i++) {
            byte[] identity =
                    new byte[Short.BYTES + reply.getShort(reply.position()) + Long.BYTES + IPV4_ADDRESS_BYTES];
            reply.get(identity);
            entries.add(new Entry(identity, fingerprint(identity), reply.getLong(), reply.getLong(), reply.getLong()));
        }
        if (isV2) {
            entries.sort(Comparator.comparingLong(entry -> entry.fingerprint() >>> (Long.SIZE - ORDER_BITS)));
        }
    }

    private double cpuMicrosPerHandshake(long millis) throws IOException {
        long cpuBefore = cpuNanos();
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        send(isV2);
        int window = Math.min(MAX_IN_FLIGHT, SERVER_BUFFER_BYTES / syn.position());
        long sent = 1;
        for (long received = 0; received < sent; received++) {
            while (sent - received < window && System.nanoTime() - endNanos < 0) {
                send(isV2);
                sent++;
            }
            receive();
            if (isV2 && (reply.get(HEADER_BYTES) != BUCKETS || reply.get(HEADER_BYTES + 1) != 0)) {
                throw new IllegalStateException(side + " could not read the buckets after " + beats
                        + " SYNs, so this is not a steady-state handshake");
            }
        }
        return (cpuNanos() - cpuBefore) / 1e3 / sent;
    }

    private long cpuNanos() {
        return server.info().totalCpuDuration().orElseThrow().toNanos();
    }

    private void send(boolean asBuckets) throws IOException {
        beats++;
        syn.clear().putShort(MAGIC).put((byte) (asBuckets ? 2 : 0)).put(SYN);
        if (asBuckets) {
            int countAt = syn.put(BUCKETS).put((byte) 0).position();
            syn.put((byte) 0);
            syn.put(countAt, (byte) writeBuckets(entries, 0));
        } else {
            syn.putShort((short) entries.size());
            for (Entry entry : entries) {
                syn.put(entry.identity())
                        .putLong(entry.heartbeat() + beats)
                        .putLong(entry.lastGcVersion())
                        .putLong(entry.maxVersion());
            }
        }
        syn.putShort((short) CLUSTER_ID.length).put(CLUSTER_ID);
        socket.send(new DatagramPacket(syn.array(), syn.position()));
    }

    /** Writes the brief buckets of members whose fingerprints share a prefix, and returns the number of buckets. */
    private int writeBuckets(List<Entry> members, int prefixBits) {
        if (members.size() > MAX_BUCKET_MEMBERS) {
            int split = 0;
            while (split < members.size() && (members.get(split).fingerprint() << prefixBits) >= 0) {
                split++;
            }
            return writeBuckets(members.subList(0, split), prefixBits + 1)
                    + writeBuckets(members.subList(split, members.size()), prefixBits + 1);
        }
        int heartbeatChecksum = 0;
        int versionChecksum = 0;
        for (Entry member : members) {
            heartbeatChecksum += (int) mix(member.fingerprint() + member.heartbeat() + beats);
            versionChecksum += (int) mix(member.fingerprint() + member.maxVersion());
        }
        syn.put((byte) prefixBits)
                .put((byte) members.size())
                .putInt(heartbeatChecksum)
                .putInt(versionChecksum);
        members.forEach(member -> syn.putShort((short) (member.heartbeat() + beats)));
        return 1;
    }

    /** Waits for the next SYN-ACK, and skips the server's own gossip. */
    private void receive() throws IOException {
        do {
            socket.receive(new DatagramPacket(reply.array(), reply.capacity()));
        } while (reply.get(HEADER_BYTES - 1) != SYN_ACK);
    }

    private static long fingerprint(byte[] identity) {
        long hash = 0xcbf29ce484222325L;
        for (byte b : identity) {
            hash = (hash ^ Byte.toUnsignedInt(b)) * 0x100000001b3L;
        }
        return mix(hash);
    }

    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
