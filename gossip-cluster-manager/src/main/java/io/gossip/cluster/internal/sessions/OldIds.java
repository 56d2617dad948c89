/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells the deletion of a regenerated session's old id from a logout.
 *
 * <p>vertx-web calls {@code delete(session.oldId())} and then {@code put(session)}, which may succeed only if that very
 * deletion ended the session. The store is given nothing but the string, so each session has an instance of its own.
 * An entry lasts as long as its session object.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class OldIds {
    private static final class Owner extends WeakReference<WebSession> {
        final String id;

        Owner(String id, WebSession session, ReferenceQueue<WebSession> queue) {
            super(session, queue);
            this.id = id;
        }
    }

    private final IdentityHashMap<String, Owner> owners = new IdentityHashMap<>();
    private final ReferenceQueue<WebSession> collected = new ReferenceQueue<>();

    /** {@return a copy of the session's id, which leads back to the session} */
    synchronized String issue(WebSession session) {
        while (collected.poll() instanceof Owner gone) {
            owners.remove(gone.id);
        }
        String id = new String(session.id().toCharArray());
        owners.put(id, new Owner(id, session, collected));
        return id;
    }

    synchronized @Nullable WebSession ownerOf(String id) {
        Owner owner = owners.get(id);
        return owner == null ? null : owner.get();
    }
}
