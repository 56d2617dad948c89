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
 * Seals and opens with the secrets of one cluster. Each start of a member has keys of its own, so that its counter alone makes
 * every nonce new. Confined, and always opens on the same thread: a cipher belongs to one.
 */
final class DatagramCipher {
    /** So many known starts keep a cipher, which takes some 2 kB. Who has to give it back gets another one when it speaks. */
    private static final int MOST_KEPT = 2_048;

    private static final String AES = "AES";
    private static final String PURPOSE = "gossip datagram of ";

    private final byte[] purpose;
    private final Random128 self;
    private final Cipher forAnyKey = SessionCipher.newCipher();
    private final Deque<PeerSession> keepers = new ArrayDeque<>();
    private List<SharedSecret> secrets;
    private SessionCipher sealing;
    private long counter;

    /** {@code self} is drawn anew at each start; of the secrets the first seals. */
    DatagramCipher(String clusterId, Random128 self, List<SharedSecret> secrets) {
        this.purpose = (PURPOSE + clusterId).getBytes(StandardCharsets.UTF_8);
        this.self = self;
        this.secrets = List.copyOf(secrets);
        this.sealing = keyed(secrets.get(0), self, SessionCipher.newCipher());
    }

    /** The counter goes on, for a secret may come back. */
    void rotateKeys(List<SharedSecret> others) {
        secrets = List.copyOf(others);
        sealing = keyed(secrets.get(0), self, SessionCipher.newCipher());
        keepers.forEach(keeper -> keeper.cipher = null);
        keepers.clear();
    }

    boolean knows(int secret) {
        return find(secret) != null;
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
        EncryptionHeader header = new EncryptionHeader(kind, sealing.secret(), self, ++counter);
        byte[] sealed = new byte[EncryptionHeader.BYTES + content.length + EncryptionHeader.TAG_BYTES];
        header.writeTo(sealed);
        try {
            Cipher cipher = sealing.cipher();
            cipher.init(Cipher.ENCRYPT_MODE, sealing.key(), header.nonce());
            cipher.updateAAD(sealed, 0, EncryptionHeader.BYTES);
            cipher.doFinal(content, 0, content.length, sealed, EncryptionHeader.BYTES);
            return sealed;
        } catch (GeneralSecurityException e) {
            throw new AssertionError("a new nonce and enough room", e);
        }
    }

    /**
     * {@return what is sealed in bytes that are long enough; null if that was not done by who says so}
     *
     * @param sender the start that the header names; null if it is not known. Nothing is kept for those: who forges, or plays what
     *     was recorded, may name any
     */
    byte @Nullable [] open(EncryptionHeader header, byte[] sealed, @Nullable PeerSession sender) {
        SessionCipher kept = sender == null ? null : sender.cipher;
        if (kept != null && kept.secret() == header.secret()) {
            return openWith(kept, header, sealed); // none is kept beyond a change of the secrets
        }
        SharedSecret secret = find(header.secret());
        if (secret == null) {
            return null;
        }
        SessionCipher opening = keyed(secret, header.start(), forAnyKey);
        byte[] content = openWith(opening, header, sealed);
        if (sender != null && content != null) {
            keep(sender, opening.ofThread());
        }
        return content;
    }

    private static byte @Nullable [] openWith(SessionCipher opening, EncryptionHeader header, byte[] sealed) {
        try {
            Cipher cipher = opening.cipher();
            cipher.init(Cipher.DECRYPT_MODE, opening.key(), header.nonce());
            cipher.updateAAD(sealed, 0, EncryptionHeader.BYTES);
            return cipher.doFinal(sealed, EncryptionHeader.BYTES, sealed.length - EncryptionHeader.BYTES);
        } catch (AEADBadTagException forged) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new AssertionError("nothing but the tag can be wrong", e);
        }
    }

    private void keep(PeerSession sender, SessionCipher cipher) {
        if (sender.cipher == null) {
            keepers.addLast(sender);
        }
        sender.cipher = cipher;
        if (keepers.size() > MOST_KEPT) {
            keepers.removeFirst().cipher = null;
        }
    }

    private SessionCipher keyed(SharedSecret secret, Random128 start, Cipher cipher) {
        return new SessionCipher(secret.number(), cipher, new SecretKeySpec(secret.key(start.bytes(), purpose), AES));
    }
}
