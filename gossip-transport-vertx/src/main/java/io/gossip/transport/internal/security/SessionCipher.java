/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.lang.ref.WeakReference;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.WeakHashMap;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * A cipher with the key of one start. Another key takes it longer than a short datagram does.
 *
 * @param secret number of the secret that the key follows from
 */
record SessionCipher(int secret, Cipher cipher, SecretKeySpec key) {
    private static final String MODE = "AES/GCM/NoPadding";

    /** Weak both ways: a key is forgotten when no member has a use for it. */
    private static final ThreadLocal<Map<SecretKeySpec, WeakReference<SessionCipher>>> OF_THREAD =
            ThreadLocal.withInitial(WeakHashMap::new);

    /**
     * One with the same key that may be kept, for opening on this thread. Members there that have derived the key use the same: with
     * one for each pair of members, every datagram would have to wait for its cipher to come from memory.
     */
    SessionCipher ofThread() {
        Map<SecretKeySpec, WeakReference<SessionCipher>> byKey = OF_THREAD.get();
        WeakReference<SessionCipher> known = byKey.remove(key);
        SessionCipher kept = known == null ? null : known.get();
        if (kept == null) {
            kept = new SessionCipher(secret, newCipher(), key);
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
