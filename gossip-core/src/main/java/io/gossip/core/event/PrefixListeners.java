/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.event;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.state.KeyChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Dispatches key changes from cluster events to listeners that subscribe to a key prefix.
 *
 * <p>For each change, the listeners of shorter prefixes run first. Listeners of the same prefix currently run in
 * subscription order, but that is not guaranteed. The cost of a lookup grows with the number of distinct prefix
 * lengths, not with the number of subscriptions.
 *
 * <p>A listener may subscribe and unsubscribe. A closed subscription is not called again, and a new one is called from
 * the next change on. An exception from a listener affects neither the other listeners nor the caller.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class PrefixListeners {
    private final Consumer<? super RuntimeException> onFailure;
    private final Map<String, List<Subscription>> byPrefix = new HashMap<>();
    private int[] lengths = {};

    /** A callback for changes of keys. */
    @FunctionalInterface
    public interface KeyListener {
        /**
         * Called when a key was set, possibly to its previous value. Deletions and expirations are not reported.
         *
         * @param keyWithoutPrefix the rest of the key after the prefix; empty if the key equals the prefix
         * @param value the new value
         * @param owner the member that owns the key
         */
        void onChange(String keyWithoutPrefix, String value, NodeIdentity owner);
    }

    /** The handle that cancels a subscription. */
    @FunctionalInterface
    public interface Registration extends AutoCloseable {
        /** Cancels the subscription. Further calls have no effect. */
        @Override
        void close();
    }

    /**
     * Creates a dispatcher without subscriptions.
     *
     * @param onFailure receives the exceptions that listeners throw; must not throw
     */
    public PrefixListeners(Consumer<? super RuntimeException> onFailure) {
        this.onFailure = onFailure;
    }

    /**
     * Subscribes to the keys that start with a prefix.
     *
     * @param prefix the prefix; empty for all keys
     * @param listener called whenever such a key is set
     * @return the handle that cancels the subscription
     * @throws IllegalArgumentException if the prefix contains an unpaired surrogate
     */
    public Registration subscribe(String prefix, KeyListener listener) {
        if (!Utf8.isWellFormed(prefix)) {
            throw new IllegalArgumentException(
                    "the key prefix of a subscription must be valid Unicode text, but contains an unpaired surrogate;"
                            + " do not cut the prefix in the middle of a character");
        }
        Subscription subscription = new Subscription(prefix, listener);
        byPrefix.computeIfAbsent(prefix, p -> new ArrayList<>()).add(subscription);
        updatePrefixLengths();
        return subscription;
    }

    private void updatePrefixLengths() {
        lengths = byPrefix.keySet().stream()
                .mapToInt(String::length)
                .distinct()
                .sorted()
                .toArray();
    }

    /**
     * Calls the listeners of the keys that an event has set.
     *
     * @param event any event; those that set no keys are ignored
     */
    public void dispatch(ClusterEvent event) {
        if (event instanceof ClusterEvent.KeysChanged keys) {
            for (KeyChange change : keys.changes()) {
                if (isSet(change.kind())) {
                    dispatch(change, keys.identity());
                }
            }
        }
    }

    private static boolean isSet(KeyChange.Kind kind) {
        return switch (kind) {
            case SET, DELETE_AFTER_TTL -> true;
            case DELETED, EXPIRED -> false;
        };
    }

    private void dispatch(KeyChange change, NodeIdentity owner) {
        String key = change.key();
        List<Subscription> matching = new ArrayList<>(); // collected first, because a listener may subscribe
        for (int length : lengths) {
            if (length <= key.length()) {
                matching.addAll(byPrefix.getOrDefault(key.substring(0, length), List.of()));
            }
        }
        for (Subscription subscription : matching) {
            subscription.call(key, change.value(), owner);
        }
    }

    private final class Subscription implements Registration {
        private final String prefix;
        private final KeyListener listener;
        private boolean open = true;

        private Subscription(String prefix, KeyListener listener) {
            this.prefix = prefix;
            this.listener = listener;
        }

        private void call(String key, String value, NodeIdentity owner) {
            try {
                if (open) {
                    listener.onChange(key.substring(prefix.length()), value, owner);
                }
            } catch (RuntimeException failure) {
                onFailure.accept(failure);
            }
        }

        @Override
        public void close() {
            if (open) {
                open = false;
                byPrefix.computeIfPresent(
                        prefix,
                        (p, subscriptions) ->
                                subscriptions.remove(this) && subscriptions.isEmpty() ? null : subscriptions);
                updatePrefixLengths();
            }
        }
    }
}
