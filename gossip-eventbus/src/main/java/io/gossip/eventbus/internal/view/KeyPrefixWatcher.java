/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.KeyEvent;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.vertx.core.Handler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Passes the changes of the keys with a prefix to one handler.
 *
 * <p>A key that has vanished between two snapshots was not necessarily deleted: the member's keys may be in the middle of a new
 * transfer. Such a key is reported as expired only if it is still missing afterwards, and not at all if it returns unchanged. Each
 * handler has its own missing keys, because one that was added during the transfer has never seen them.
 *
 * <p>The end of a tombstone is never reported, because the key was already deleted.
 *
 * <p><b>Threads:</b> confined to the view's context, except for {@link #close}.
 */
final class KeyPrefixWatcher implements Handler<KeyPrefixWatcher.Batch> {
    /** The key changes that lead from a snapshot to an update, and whether they were inferred by comparing the two. */
    record Batch(ClusterPicture before, SnapshotUpdate update, List<KeysPublication> publications, boolean isInferred) {
        /** Returns the deletion whose tombstone a change removes, or empty for any other change. */
        Optional<KeyChange> collectedDeletion(NodeIdentity member, KeyChange change) {
            if (change.kind() != KeyChange.Kind.EXPIRED) {
                return Optional.empty();
            }
            return before.member(member)
                    .flatMap(known -> known.entry(change.key()))
                    .map(KeyChange::of)
                    .filter(old -> old.kind() == KeyChange.Kind.DELETED && old.version() == change.version());
        }
    }

    /** The keys of one member that the handler knows and the snapshot lacks. A value is held as its expiry, and a tombstone as its deletion. */
    private static final class Missing {
        final Map<String, KeyChange> keys = new LinkedHashMap<>();
        long maxVersion;

        void add(KeyChange change) {
            keys.put(change.key(), change);
            maxVersion = Long.compareUnsigned(change.version(), maxVersion) > 0 ? change.version() : maxVersion;
        }
    }

    private final Map<NodeIdentity, Missing> missing = new LinkedHashMap<>();
    private final String prefix;
    private final Handler<? super KeyEvent> handler;
    private final SafeHandlerInvoker invoker;
    private final boolean reserved;
    private volatile boolean open = true;

    KeyPrefixWatcher(String prefix, Handler<? super KeyEvent> handler, SafeHandlerInvoker invoker) {
        this.prefix = prefix;
        this.handler = handler;
        this.invoker = invoker;
        reserved = ReservedKeys.isReserved(prefix);
    }

    @Override
    public void handle(Batch batch) {
        for (KeysPublication publication : batch.publications()) {
            for (KeyChange change : publication.changes()) {
                if (matches(change.key())) {
                    changed(publication.node(), change, batch);
                }
            }
        }
        missing.entrySet().removeIf(entry -> settle(entry.getKey(), entry.getValue(), batch.update()));
    }

    private void changed(NodeIdentity member, KeyChange change, Batch batch) {
        Optional<KeyChange> deletion = batch.collectedDeletion(member, change);
        if (batch.isInferred()
                && change.kind() == KeyChange.Kind.EXPIRED
                && mayReturn(member, change.version(), batch.update())) {
            missing.computeIfAbsent(member, none -> new Missing()).add(deletion.orElse(change));
            return;
        }
        if (deletion.isPresent()) {
            return;
        }
        Missing ofMember = missing.get(member);
        KeyChange known = ofMember == null ? null : ofMember.keys.remove(change.key());
        if (known == null
                || known.version() != change.version()
                || !known.value().equals(change.value())) {
            report(member, change);
        }
    }

    /** Reports the keys that can no longer return, and returns whether the member has none left to wait for. */
    private boolean settle(NodeIdentity member, Missing ofMember, SnapshotUpdate update) {
        if (update.picture().member(member).isEmpty()) {
            return true; // a removal produces no key events
        }
        if (mayReturn(member, ofMember.maxVersion, update)) {
            return ofMember.keys.isEmpty();
        }
        ofMember.keys.values().stream()
                .filter(change -> change.kind() == KeyChange.Kind.EXPIRED)
                .forEach(change -> report(member, change));
        return true;
    }

    /**
     * The engine reports refills. But a handler can also know a later version than the engine, if the view has skipped the member's
     * removal or a local restart. That is no reset if the owner has never collected an entry. The evicted keys of a member that is not
     * live do not return.
     */
    private static boolean mayReturn(NodeIdentity identity, long version, SnapshotUpdate update) {
        return update.refilling().contains(identity)
                || update.picture()
                        .member(identity)
                        .filter(member -> member.isLive() || member.maxVersion() != 0)
                        .filter(member ->
                                member.lastGcVersion() == 0 && Long.compareUnsigned(member.maxVersion(), version) < 0)
                        .isPresent();
    }

    private void report(NodeIdentity member, KeyChange change) {
        if (open) {
            invoker.call(
                    handler,
                    new KeyEvent(
                            member,
                            change.key().substring(prefix.length()),
                            change.value(),
                            change.version(),
                            change.kind()));
        }
    }

    /** Returns whether keys are missing, so that this watcher needs every batch. */
    boolean isWaiting() {
        return open && !missing.isEmpty();
    }

    void close() {
        open = false;
    }

    private boolean matches(String key) {
        return key.startsWith(prefix) && (reserved || !ReservedKeys.isReserved(key));
    }
}
