/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.core.identity.GossipAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Seals what one start of a member says, and opens what others do. What it seals nobody can read, change or play a second time who
 * does not know the secret.
 *
 * <p>The first message of a start that is not known may be an old one, and one that comes from elsewhere than before may have been
 * said to somebody else. It waits while its sender is asked for a number there, and counts when that was answered; both know each
 * other then. The layout stands in {@code docs/reference/protocol.md}.
 *
 * <p><b>Threads:</b> confined; {@link #open} to the same thread for life.
 */
public final class DatagramEncryption {
    /** So many bytes are added to each message. */
    public static final int BYTES = EncryptionHeader.BYTES + EncryptionHeader.TAG_BYTES;

    private static final byte MESSAGE = 0;
    private static final byte GREETING = 1;

    /** More than any cluster has members; each takes some 150 bytes. */
    private static final int MOST_STARTS = 16_384;

    private static final int MOST_HELD_BYTES = 1 << 20;

    private static final int MOST_TARGETS = 8;
    private static final int WARM_UP_ROUNDS = 2_000;

    /** Who is told what came of a datagram. */
    public interface Outlet {
        /** A member says something. */
        void opened(byte[] message, GossipAddress source);

        /** This has to be sent as it is. */
        void send(byte[] sealed, GossipAddress target);

        /** It was dropped. */
        void refused(DatagramRejection why);
    }

    private final DatagramCipher ciphers;
    private final Random128 self;
    private final PeerSessions known;
    private final UnverifiedMessages held = new UnverifiedMessages(MOST_HELD_BYTES);
    private final List<GossipAddress> lastTargets = new ArrayList<>();
    private byte @Nullable [] lastMessage;
    private byte[] lastSealed = {};

    /**
     * The seal of one start.
     *
     * @param clusterId members of another cluster cannot open what it seals
     * @param secrets at least one: the first seals, all open
     * @param random must not be foreseeable
     */
    public DatagramEncryption(String clusterId, List<SharedSecret> secrets, RandomGenerator random) {
        this(clusterId, secrets, random, MOST_STARTS);
    }

    DatagramEncryption(String clusterId, List<SharedSecret> secrets, RandomGenerator random, int mostStarts) {
        this.self = Random128.of(random);
        this.ciphers = new DatagramCipher(clusterId, self, secrets);
        this.known = new PeerSessions(mostStarts, random);
    }

    /**
     * Has the JVM compile what seals and opens. The first datagrams would take a hundred times as long as later ones. Blocks for
     * some 100 ms, the first time.
     */
    public static void warmUp() {
        SecureRandom random = new SecureRandom();
        DatagramCipher ciphers =
                new DatagramCipher("", Random128.of(random), List.of(SharedSecret.of(SharedSecret.create(random))));
        PeerSession sender = new PeerSession(Random128.NONE, 0, GossipAddress.of(new byte[Integer.BYTES], 0));
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            byte[] sealed = ciphers.encrypt(MESSAGE, new byte[EncryptionHeader.BYTES]);
            ciphers.open(EncryptionHeader.read(sealed), sealed, sender);
        }
    }

    /** Goes over to other secrets: the first seals, all open. */
    public void rotateKeys(List<SharedSecret> secrets) {
        ciphers.rotateKeys(secrets);
        lastMessage = null;
    }

    /** {@return whether a datagram says that it is sealed} */
    public static boolean isEncrypted(byte[] datagram) {
        return EncryptionHeader.isAt(datagram);
    }

    /** {@return the name of the secret that a sealed datagram was sealed with, as it says} */
    public static String secretOf(byte[] datagram) {
        return SharedSecret.name(EncryptionHeader.read(datagram).secret());
    }

    /** {@return a message, sealed} */
    public byte[] encrypt(byte[] message) {
        return ciphers.encrypt(MESSAGE, message);
    }

    /**
     * {@return a message, sealed for a target} The SYN of a round and a push go to several, one after the other: these get the same
     * bytes, each of them once. The message must not be changed afterwards.
     */
    public byte[] encrypt(byte[] message, GossipAddress target) {
        if (message != lastMessage || lastTargets.size() == MOST_TARGETS || lastTargets.contains(target)) {
            lastSealed = encrypt(message);
            lastMessage = message;
            lastTargets.clear();
        }
        lastTargets.add(target);
        return lastSealed;
    }

    /** Opens a datagram that {@linkplain #isEncrypted is sealed}. */
    public void open(byte[] datagram, GossipAddress source, Outlet outlet) {
        if (datagram.length < BYTES) {
            outlet.refused(DatagramRejection.NOT_OPENED);
            return;
        }
        EncryptionHeader header = EncryptionHeader.read(datagram);
        PeerSession sender = known.find(header.start());
        // Looked at before it is opened, so that the processor waits for this and for the cipher at the same time.
        boolean isKnownThere = sender != null && sender.source.equals(source);
        boolean cameBefore = sender != null && !sender.counters.isNew(header.counter());
        byte[] content = ciphers.open(header, datagram, sender);
        if (content == null) {
            outlet.refused(
                    ciphers.knows(header.secret()) ? DatagramRejection.NOT_OPENED : DatagramRejection.UNKNOWN_SECRET);
        } else if (cameBefore || header.start().equals(self)) {
            outlet.refused(DatagramRejection.REPLAYED);
        } else if (header.kind() == MESSAGE && sender != null && isKnownThere) {
            said(sender, header.counter(), content, source, outlet);
        } else if (header.kind() == MESSAGE) {
            held.add(new UnverifiedMessages.Message(header.start(), header.counter(), content, source));
            outlet.send(greeting(known.number(header.start(), source), Random128.NONE), source);
        } else if (header.kind() == GREETING && content.length == 2 * Random128.BYTES) {
            greeted(header, sender, ByteBuffer.wrap(content), source, outlet);
        } else {
            outlet.refused(DatagramRejection.NOT_OPENED); // of a later release
        }
    }

    private static void said(PeerSession sender, long counter, byte[] content, GossipAddress source, Outlet outlet) {
        if (sender.counters.take(counter)) {
            outlet.opened(content, source);
        } else {
            outlet.refused(DatagramRejection.REPLAYED);
        }
    }

    /** {@code sender} is null if it is not known yet. */
    private void greeted(
            EncryptionHeader header,
            @Nullable PeerSession sender,
            ByteBuffer content,
            GossipAddress source,
            Outlet outlet) {
        Random128 asked = Random128.read(content);
        Random128 answered = Random128.read(content);
        if (sender != null) {
            sender.counters.take(header.counter());
        }
        Random128 number = known.number(header.start(), source);
        PeerSession met = answered.equals(number) ? known.met(header.start(), header.counter(), source) : null;
        if (!asked.equals(Random128.NONE)) {
            boolean isKnownThere = met != null || (sender != null && sender.source.equals(source));
            outlet.send(greeting(isKnownThere ? Random128.NONE : number, asked), source);
        }
        if (met != null) {
            for (UnverifiedMessages.Message message : held.take(header.start(), source)) {
                said(met, message.counter(), message.content(), source, outlet);
            }
        }
    }

    /** Questions are answered for whoever knows the secret: an answer helps nobody but who asked. */
    private byte[] greeting(Random128 asked, Random128 answered) {
        ByteBuffer content = ByteBuffer.allocate(2 * Random128.BYTES);
        return ciphers.encrypt(
                GREETING, answered.writeTo(asked.writeTo(content)).array());
    }
}
