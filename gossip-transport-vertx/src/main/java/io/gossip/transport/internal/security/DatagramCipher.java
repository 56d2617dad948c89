/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts datagrams with AES-256-GCM. Each session (one run of a member) has its own keys, so its counter
 * alone makes every nonce unique. Not thread-safe. It must always decrypt on the same thread, because cached ciphers
 * are shared per thread.
 */
final class DatagramCipher {
    /**
     * The maximum number of sessions with a cached cipher, which takes about 2 kB. An evicted one is recreated on
     * demand.
     */
    private static final int MAX_CACHED = 2_048;

    private static final String AES = "AES";
    private static final String PURPOSE = "gossip datagram of ";

    private final byte[] purpose;
    private final Random128 self;
    private final Cipher scratchCipher = SessionKeyAndCipher.newCipher();
    private final Deque<VerifiedPeerSession> cachedSessions = new ArrayDeque<>();
    private List<SharedSecret> secrets;
    private SessionKeyAndCipher encryptor;
    private long counter;

    /** Creates a cipher. {@code self} is the random id of this session, and the first secret encrypts. */
    DatagramCipher(String clusterId, Random128 self, List<SharedSecret> secrets) {
        this.purpose = (PURPOSE + clusterId).getBytes(StandardCharsets.UTF_8);
        this.self = self;
        this.secrets = List.copyOf(secrets);
        this.encryptor = keyed(secrets.get(0), self, SessionKeyAndCipher.newCipher());
    }

    /** Switches to other secrets. The counter is not reset, because an earlier secret may be used again. */
    void rotateKeys(List<SharedSecret> newSecrets) {
        secrets = List.copyOf(newSecrets);
        encryptor = keyed(secrets.get(0), self, SessionKeyAndCipher.newCipher());
        cachedSessions.forEach(cached -> cached.cipher = null);
        cachedSessions.clear();
    }

    boolean knows(int secret) {
        return find(secret) != null;
    }

    boolean encryptsWith(int secret) {
        return encryptor.secret() == secret;
    }

    private @Nullable SharedSecret find(int number) {
        for (SharedSecret secret : secrets) {
            if (secret.number() == number) {
                return secret;
            }
        }
        return null;
    }

    byte[] encrypt(byte kind, byte[] content) {
        EncryptedDatagramHeader header = new EncryptedDatagramHeader(kind, encryptor.secret(), self, ++counter);
        byte[] encrypted = new byte[EncryptedDatagramHeader.BYTES + content.length + EncryptedDatagramHeader.TAG_BYTES];
        header.writeTo(encrypted);
        try {
            Cipher cipher = encryptor.cipher();
            cipher.init(Cipher.ENCRYPT_MODE, encryptor.key(), header.nonce());
            cipher.updateAAD(encrypted, 0, EncryptedDatagramHeader.BYTES);
            cipher.doFinal(content, 0, content.length, encrypted, EncryptedDatagramHeader.BYTES);
            return encrypted;
        } catch (GeneralSecurityException e) {
            throw new AssertionError(
                    "AES-GCM failed to encrypt a datagram; please report this bug with the JDK version", e);
        }
    }

    /**
     * {@return the plaintext of a datagram that has at least a header and a tag; null if authentication fails}
     *
     * @param sender the session that the header names, or null if it is not verified. Nothing is cached for those,
     *     because a forged or replayed datagram can name any session
     */
    byte @Nullable [] decrypt(EncryptedDatagramHeader header, byte[] encrypted, @Nullable VerifiedPeerSession sender) {
        SessionKeyAndCipher kept = sender == null ? null : sender.cipher;
        if (kept != null && kept.secret() == header.secret()) {
            return decryptWith(
                    kept, header, encrypted); // a key rotation clears the cache, so this secret is still valid
        }
        SharedSecret secret = find(header.secret());
        if (secret == null) {
            return null;
        }
        SessionKeyAndCipher decryptor = keyed(secret, header.session(), scratchCipher);
        byte[] content = decryptWith(decryptor, header, encrypted);
        if (sender != null && content != null) {
            cache(sender, decryptor.sharedOnThread());
        }
        return content;
    }

    private static byte @Nullable [] decryptWith(
            SessionKeyAndCipher decryptor, EncryptedDatagramHeader header, byte[] encrypted) {
        try {
            Cipher cipher = decryptor.cipher();
            cipher.init(Cipher.DECRYPT_MODE, decryptor.key(), header.nonce());
            cipher.updateAAD(encrypted, 0, EncryptedDatagramHeader.BYTES);
            return cipher.doFinal(
                    encrypted, EncryptedDatagramHeader.BYTES, encrypted.length - EncryptedDatagramHeader.BYTES);
        } catch (AEADBadTagException forged) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new AssertionError(
                    "AES-GCM failed to process a received datagram; please report this bug with the JDK version", e);
        }
    }

    private void cache(VerifiedPeerSession sender, SessionKeyAndCipher cipher) {
        if (sender.cipher == null) {
            cachedSessions.addLast(sender);
        }
        sender.cipher = cipher;
        if (cachedSessions.size() > MAX_CACHED) {
            cachedSessions.removeFirst().cipher = null;
        }
    }

    private SessionKeyAndCipher keyed(SharedSecret secret, Random128 session, Cipher cipher) {
        return new SessionKeyAndCipher(
                secret.number(), cipher, new SecretKeySpec(secret.key(session.bytes(), purpose), AES));
    }
}
