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
    public static final int BYTES = Header.BYTES + Header.TAG_BYTES;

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
        void refused(Refusal why);
    }

    private final Ciphers ciphers;
    private final RandomNumber self;
    private final KnownStarts known;
    private final HeldMessages held = new HeldMessages(MOST_HELD_BYTES);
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
        this.self = RandomNumber.of(random);
        this.ciphers = new Ciphers(clusterId, self, secrets);
        this.known = new KnownStarts(mostStarts, random);
    }

    /**
     * Has the JVM compile what seals and opens. The first datagrams would take a hundred times as long as later ones. Blocks for
     * some 100 ms, the first time.
     */
    public static void warmUp() {
        SecureRandom random = new SecureRandom();
        Ciphers ciphers =
                new Ciphers("", RandomNumber.of(random), List.of(SharedSecret.of(SharedSecret.create(random))));
        KnownStart sender = new KnownStart(RandomNumber.NONE, 0, GossipAddress.of(new byte[Integer.BYTES], 0));
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            byte[] sealed = ciphers.seal(MESSAGE, new byte[Header.BYTES]);
            ciphers.open(Header.read(sealed), sealed, sender);
        }
    }

    /** Goes over to other secrets: the first seals, all open. */
    public void use(List<SharedSecret> secrets) {
        ciphers.use(secrets);
        lastMessage = null;
    }

    /** {@return whether a datagram says that it is sealed} */
    public static boolean isSealed(byte[] datagram) {
        return Header.isAt(datagram);
    }

    /** {@return the name of the secret that a sealed datagram was sealed with, as it says} */
    public static String secretOf(byte[] datagram) {
        return SharedSecret.name(Header.read(datagram).secret());
    }

    /** {@return a message, sealed} */
    public byte[] seal(byte[] message) {
        return ciphers.seal(MESSAGE, message);
    }

    /**
     * {@return a message, sealed for a target} The SYN of a round and a push go to several, one after the other: these get the same
     * bytes, each of them once. The message must not be changed afterwards.
     */
    public byte[] seal(byte[] message, GossipAddress target) {
        if (message != lastMessage || lastTargets.size() == MOST_TARGETS || lastTargets.contains(target)) {
            lastSealed = seal(message);
            lastMessage = message;
            lastTargets.clear();
        }
        lastTargets.add(target);
        return lastSealed;
    }

    /** Opens a datagram that {@linkplain #isSealed is sealed}. */
    public void open(byte[] datagram, GossipAddress source, Outlet outlet) {
        if (datagram.length < BYTES) {
            outlet.refused(Refusal.NOT_OPENED);
            return;
        }
        Header header = Header.read(datagram);
        KnownStart sender = known.find(header.start());
        // Looked at before it is opened, so that the processor waits for this and for the cipher at the same time.
        boolean isKnownThere = sender != null && sender.source.equals(source);
        boolean cameBefore = sender != null && !sender.counters.isNew(header.counter());
        byte[] content = ciphers.open(header, datagram, sender);
        if (content == null) {
            outlet.refused(ciphers.knows(header.secret()) ? Refusal.NOT_OPENED : Refusal.UNKNOWN_SECRET);
        } else if (cameBefore || header.start().equals(self)) {
            outlet.refused(Refusal.REPLAYED);
        } else if (header.kind() == MESSAGE && sender != null && isKnownThere) {
            said(sender, header.counter(), content, source, outlet);
        } else if (header.kind() == MESSAGE) {
            held.add(new HeldMessages.Message(header.start(), header.counter(), content, source));
            outlet.send(greeting(known.number(header.start(), source), RandomNumber.NONE), source);
        } else if (header.kind() == GREETING && content.length == 2 * RandomNumber.BYTES) {
            greeted(header, sender, ByteBuffer.wrap(content), source, outlet);
        } else {
            outlet.refused(Refusal.NOT_OPENED); // of a later release
        }
    }

    private static void said(KnownStart sender, long counter, byte[] content, GossipAddress source, Outlet outlet) {
        if (sender.counters.take(counter)) {
            outlet.opened(content, source);
        } else {
            outlet.refused(Refusal.REPLAYED);
        }
    }

    /** {@code sender} is null if it is not known yet. */
    private void greeted(
            Header header, @Nullable KnownStart sender, ByteBuffer content, GossipAddress source, Outlet outlet) {
        RandomNumber asked = RandomNumber.read(content);
        RandomNumber answered = RandomNumber.read(content);
        if (sender != null) {
            sender.counters.take(header.counter());
        }
        RandomNumber number = known.number(header.start(), source);
        KnownStart met = answered.equals(number) ? known.met(header.start(), header.counter(), source) : null;
        if (!asked.equals(RandomNumber.NONE)) {
            boolean isKnownThere = met != null || (sender != null && sender.source.equals(source));
            outlet.send(greeting(isKnownThere ? RandomNumber.NONE : number, asked), source);
        }
        if (met != null) {
            for (HeldMessages.Message message : held.take(header.start(), source)) {
                said(met, message.counter(), message.content(), source, outlet);
            }
        }
    }

    /** Questions are answered for whoever knows the secret: an answer helps nobody but who asked. */
    private byte[] greeting(RandomNumber asked, RandomNumber answered) {
        ByteBuffer content = ByteBuffer.allocate(2 * RandomNumber.BYTES);
        return ciphers.seal(GREETING, answered.writeTo(asked.writeTo(content)).array());
    }
}
