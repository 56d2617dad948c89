/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.lang.ref.WeakReference;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.WeakHashMap;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * A cipher with the key of one session. It is cached, because changing the key takes longer than decrypting a short
 * datagram.
 *
 * @param secret the number of the secret from which the key is derived
 */
record SessionKeyAndCipher(int secret, Cipher cipher, SecretKeySpec key) {
    private static final String MODE = "AES/GCM/NoPadding";

    /** Keys and values are both weak, so an entry disappears when no node uses it. */
    private static final ThreadLocal<Map<SecretKeySpec, WeakReference<SessionKeyAndCipher>>> OF_THREAD =
            ThreadLocal.withInitial(WeakHashMap::new);

    /**
     * Returns a cacheable cipher with the same key, for decryption on this thread. Nodes on the thread that have
     * derived the same key share it. With one cipher per pair of members, every datagram would cause CPU cache misses.
     */
    SessionKeyAndCipher sharedOnThread() {
        Map<SecretKeySpec, WeakReference<SessionKeyAndCipher>> byKey = OF_THREAD.get();
        WeakReference<SessionKeyAndCipher> known = byKey.remove(key);
        SessionKeyAndCipher kept = known == null ? null : known.get();
        if (kept == null) {
            kept = new SessionKeyAndCipher(secret, newCipher(), key);
        }
        byKey.put(kept.key, new WeakReference<>(kept));
        return kept;
    }

    static Cipher newCipher() {
        try {
            return Cipher.getInstance(MODE);
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JVM has " + MODE, e);
        }
    }
}
