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
 * Encrypts the datagrams of one session (one run of a member), and decrypts those of other sessions. Without the
 * secret, they cannot be read, modified or replayed.
 *
 * <p>The first message of an unknown session may be a replay, and a message from a new source address may have been
 * meant for another member. Such a message is held while a challenge is sent to its source, and is delivered when the
 * correct response arrives. The same exchange verifies this session to the peer. {@code docs/internals/protocol.md}
 * specifies the format.
 *
 * <p><b>Threads:</b> not thread-safe. {@link #decrypt} must always be called on the same thread.
 */
public final class ReplayProtectedDatagramEncryption {
    /** The number of bytes that encryption adds to each message. */
    public static final int BYTES = EncryptedDatagramHeader.BYTES + EncryptedDatagramHeader.TAG_BYTES;

    private static final byte MESSAGE = 0;
    private static final byte GREETING = 1;

    /** More than any cluster has members. Each session takes about 150 bytes. */
    private static final int MAX_SESSIONS = 16_384;

    private static final int MAX_UNVERIFIED_BYTES = 1 << 20;

    private static final int MAX_TARGETS = 8;

    /** Receives the results of decrypting a datagram. */
    public interface Sink {
        /** Delivers an authenticated message. */
        void decrypted(byte[] message, GossipAddress source);

        /** Sends an already encrypted challenge or response. */
        void send(byte[] encrypted, GossipAddress target);

        /** Reports that the datagram was dropped. */
        void rejected(DatagramRejectionReason reason);

        /**
         * Reports that a sender that is not verified encrypts with another secret than this session. After a skipped step of a
         * rotation, this session rejects nothing, but the sender cannot read it.
         */
        void usesOtherSecret();

        /** Reports that this session has encrypted the datagram, which is never delivered. */
        default void echoed() {}
    }

    private final DatagramCipher cipher;
    private final Random128 self;
    private final VerifiedPeerSessionTable sessions;
    private final UnverifiedSenderDatagramQueue unverified = new UnverifiedSenderDatagramQueue(MAX_UNVERIFIED_BYTES);
    private final List<GossipAddress> lastTargets = new ArrayList<>();
    private byte @Nullable [] lastMessage;
    private byte[] lastEncrypted = {};

    /**
     * Starts a session.
     *
     * @param clusterId an input of the key derivation, so that members of another cluster cannot decrypt
     * @param secrets at least one; the first encrypts, and all decrypt
     * @param random a cryptographically secure generator
     */
    public ReplayProtectedDatagramEncryption(String clusterId, List<SharedSecret> secrets, RandomGenerator random) {
        this(clusterId, secrets, random, MAX_SESSIONS);
    }

    ReplayProtectedDatagramEncryption(
            String clusterId, List<SharedSecret> secrets, RandomGenerator random, int maxSessions) {
        this.self = Random128.of(random);
        this.cipher = new DatagramCipher(clusterId, self, secrets);
        this.sessions = new VerifiedPeerSessionTable(maxSessions, random);
    }

    /** Encrypts and decrypts once, which loads classes that an event loop would otherwise have to load. The first call blocks. */
    public static void warmUp() {
        SecureRandom random = new SecureRandom();
        DatagramCipher cipher =
                new DatagramCipher("", Random128.of(random), List.of(SharedSecret.of(SharedSecret.create(random))));
        VerifiedPeerSession sender =
                new VerifiedPeerSession(Random128.NONE, 0, GossipAddress.of(new byte[Integer.BYTES], 0));
        byte[] encrypted = cipher.encrypt(MESSAGE, new byte[EncryptedDatagramHeader.BYTES]);
        cipher.decrypt(EncryptedDatagramHeader.read(encrypted), encrypted, sender);
    }

    /** Switches to other secrets. The first encrypts, and all decrypt. */
    public void rotateKeys(List<SharedSecret> secrets) {
        cipher.rotateKeys(secrets);
        lastMessage = null;
    }

    /** {@return whether a datagram starts with the magic number of an encrypted one} */
    public static boolean isEncrypted(byte[] datagram) {
        return EncryptedDatagramHeader.hasMagic(datagram);
    }

    /** {@return the name of the secret that the header of an encrypted datagram claims} */
    public static String secretOf(byte[] datagram) {
        return SharedSecret.name(EncryptedDatagramHeader.read(datagram).secret());
    }

    /** {@return the encrypted message} */
    public byte[] encrypt(byte[] message) {
        return cipher.encrypt(MESSAGE, message);
    }

    /**
     * {@return the encrypted message for a target} The SYN of a round and an eager push go to several targets in a row.
     * They share one ciphertext, which no target gets twice. The caller must not change the message afterwards.
     */
    @SuppressWarnings("ReferenceEquality") // the same array goes to several targets
    public byte[] encrypt(byte[] message, GossipAddress target) {
        if (message != lastMessage || lastTargets.size() == MAX_TARGETS || lastTargets.contains(target)) {
            lastEncrypted = encrypt(message);
            lastMessage = message;
            lastTargets.clear();
        }
        lastTargets.add(target);
        return lastEncrypted;
    }

    /**
     * {@return a greeting without a challenge or a response} It shows the receiver only whether the two share a secret and a cluster
     * id, so whoever relays it gains nothing.
     */
    byte[] probeResponse() {
        return greeting(Random128.NONE, Random128.NONE);
    }

    /** Decrypts a datagram that {@linkplain #isEncrypted is encrypted}. */
    public void decrypt(byte[] datagram, GossipAddress source, Sink sink) {
        if (datagram.length < BYTES) {
            sink.rejected(DatagramRejectionReason.NOT_OPENED);
            return;
        }
        EncryptedDatagramHeader header = EncryptedDatagramHeader.read(datagram);
        VerifiedPeerSession sender = sessions.find(header.session());
        // These fields are read before decryption, so that the cache misses for the session and the cipher overlap.
        boolean isVerifiedSource = sender != null && sender.source.equals(source);
        boolean isReplay = sender != null && !sender.replayWindow.isNew(header.counter());
        byte[] content = cipher.decrypt(header, datagram, sender);
        if (content == null) {
            sink.rejected(
                    cipher.knows(header.secret())
                            ? DatagramRejectionReason.NOT_OPENED
                            : DatagramRejectionReason.UNKNOWN_SECRET);
        } else if (header.session().equals(self)) {
            handleEcho(header, content, source, sink);
        } else if (isReplay) {
            sink.rejected(DatagramRejectionReason.REPLAYED);
        } else if (header.kind() == MESSAGE && sender != null && isVerifiedSource) {
            deliver(sender, header.counter(), content, source, sink);
        } else if (header.kind() == MESSAGE) {
            unverified.add(
                    new UnverifiedSenderDatagramQueue.Message(header.session(), header.counter(), content, source));
            sink.send(greeting(sessions.challengeFor(header.session(), source), Random128.NONE), source);
            compareSecrets(header, sink);
        } else if (header.kind() == GREETING && content.length == 2 * Random128.BYTES) {
            handleGreeting(header, sender, ByteBuffer.wrap(content), source, sink);
        } else {
            sink.rejected(DatagramRejectionReason.NOT_OPENED); // a kind of datagram from a later release
        }
    }

    /**
     * Handles a datagram of this session. A load balancer forwards a message from another port, so only a response comes from the
     * address that leads back here. That response is an empty greeting: it gets none itself, and no datagram is shorter.
     */
    private void handleEcho(EncryptedDatagramHeader header, byte[] content, GossipAddress source, Sink sink) {
        sink.echoed();
        if (header.kind() == MESSAGE) {
            sink.send(cipher.encrypt(GREETING, new byte[0]), source);
        }
        boolean isResponse = header.kind() == GREETING && content.length == 0;
        if (!isResponse) {
            sink.rejected(DatagramRejectionReason.REPLAYED);
        }
    }

    private static void deliver(
            VerifiedPeerSession sender, long counter, byte[] content, GossipAddress source, Sink sink) {
        if (sender.replayWindow.markSeen(counter)) {
            sink.decrypted(content, source);
        } else {
            sink.rejected(DatagramRejectionReason.REPLAYED);
        }
    }

    /** Handles a challenge, a response or both. {@code sender} is null if the session is not verified yet. */
    private void handleGreeting(
            EncryptedDatagramHeader header,
            @Nullable VerifiedPeerSession sender,
            ByteBuffer content,
            GossipAddress source,
            Sink sink) {
        Random128 challenge = Random128.read(content);
        Random128 response = Random128.read(content);
        if (sender != null) {
            sender.replayWindow.markSeen(header.counter());
        }
        Random128 expected = sessions.challengeFor(header.session(), source);
        VerifiedPeerSession verified =
                response.equals(expected) ? sessions.verified(header.session(), header.counter(), source) : null;
        if (!challenge.equals(Random128.NONE)) {
            boolean isVerifiedSource = verified != null || (sender != null && sender.source.equals(source));
            sink.send(greeting(isVerifiedSource ? Random128.NONE : expected, challenge), source);
        }
        if (verified == null) {
            compareSecrets(header, sink);
        } else {
            for (UnverifiedSenderDatagramQueue.Message message : unverified.take(header.session(), source)) {
                deliver(verified, message.counter(), message.content(), source, sink);
            }
        }
    }

    private void compareSecrets(EncryptedDatagramHeader header, Sink sink) {
        if (!cipher.encryptsWith(header.secret())) {
            sink.usesOtherSecret();
        }
    }

    /** Builds a greeting. Any authenticated challenge gets a response, because it is useful only to the challenger. */
    private byte[] greeting(Random128 challenge, Random128 response) {
        ByteBuffer content = ByteBuffer.allocate(2 * Random128.BYTES);
        return cipher.encrypt(
                GREETING, response.writeTo(challenge.writeTo(content)).array());
    }
}
