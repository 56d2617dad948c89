/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Authenticates the messages of one replication connection, so that with signed state only a trusted member can write to
 * the maps.
 *
 * <p>Each member announces an X25519 public key in its signed gossip state. The two ends derive a shared secret from
 * those keys and exchange nonces. Each later message ends with an HMAC-SHA256 over its position and content, under a key
 * that differs for each connection and direction. It authenticates only; encryption is the job of the shared secret.
 */
final class ReplicationMessageAuthenticator {
    private static final String CURVE = "X25519";
    private static final String HMAC = "HmacSHA256";
    private static final int NONCE_BYTES = 32;
    private static final int TAG_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Mac outgoing;
    private final Mac incoming;
    private long sent;
    private long received;

    /**
     * Derives the keys of a connection.
     *
     * @throws IllegalArgumentException if the peer's key or nonce is malformed
     */
    ReplicationMessageAuthenticator(KeyPair own, String peerPublicKey, byte[] ownNonce, ByteBuffer peerNonce) {
        if (peerNonce.remaining() != NONCE_BYTES || peerNonce.equals(ByteBuffer.wrap(ownNonce))) {
            throw new IllegalArgumentException(
                    peerNonce.remaining() == NONCE_BYTES
                            ? "it sent this member's own handshake nonce back"
                            : "its handshake nonce has " + peerNonce.remaining() + " bytes instead of " + NONCE_BYTES);
        }
        try {
            KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
            agreement.init(own.getPrivate());
            X509EncodedKeySpec peerKey =
                    new X509EncodedKeySpec(Base64.getDecoder().decode(peerPublicKey));
            agreement.doPhase(KeyFactory.getInstance(CURVE).generatePublic(peerKey), true);
            Mac derivation = mac(agreement.generateSecret());
            Base64.Decoder decoder = Base64.getDecoder();
            outgoing = derive(derivation, own.getPublic().getEncoded(), ByteBuffer.wrap(ownNonce), peerNonce);
            incoming = derive(derivation, decoder.decode(peerPublicKey), peerNonce, ByteBuffer.wrap(ownNonce));
        } catch (GeneralSecurityException unusable) {
            throw new IllegalArgumentException("its public key is not usable: " + unusable.getMessage(), unusable);
        }
    }

    static KeyPair newKeyPair() {
        try {
            return KeyPairGenerator.getInstance(CURVE).generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException(
                    "Signed state needs " + CURVE + ", which this JDK lacks. Use a JDK that provides it", missing);
        }
    }

    static String publicKeyText(KeyPair keys) {
        return Base64.getEncoder().encodeToString(keys.getPublic().getEncoded());
    }

    static byte[] newNonce() {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        return nonce;
    }

    private static Mac derive(Mac derivation, byte[] senderKey, ByteBuffer senderNonce, ByteBuffer receiverNonce)
            throws GeneralSecurityException {
        derivation.update(senderKey);
        derivation.update(senderNonce.duplicate());
        derivation.update(receiverNonce.duplicate());
        return mac(derivation.doFinal());
    }

    private static Mac mac(byte[] key) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(HMAC);
        mac.init(new SecretKeySpec(key, HMAC));
        return mac;
    }

    /** {@return the tag to send after the next message} */
    ByteBuffer tag(ByteBuffer message) {
        return ByteBuffer.wrap(tag(outgoing, sent++, message));
    }

    /**
     * {@return the next message without its tag}
     *
     * @throws IllegalArgumentException if the tag is wrong
     */
    ByteBuffer verify(ByteBuffer tagged) {
        int length = tagged.remaining() - TAG_BYTES;
        if (length >= 0) {
            ByteBuffer message = tagged.slice(tagged.position(), length);
            byte[] tag = new byte[TAG_BYTES];
            tagged.get(tagged.position() + length, tag);
            if (MessageDigest.isEqual(tag, tag(incoming, received++, message))) {
                return message;
            }
        }
        throw new IllegalArgumentException("a message failed authentication: it was altered on the way, or the sender"
                + " does not have the key that the member announced in its signed state");
    }

    private static byte[] tag(Mac mac, long position, ByteBuffer message) {
        mac.update(ByteBuffer.allocate(Long.BYTES).putLong(0, position));
        mac.update(message.duplicate());
        return mac.doFinal();
    }
}
