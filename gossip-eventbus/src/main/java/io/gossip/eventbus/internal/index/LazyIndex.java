/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.snapshot.OfferStamp;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The index of successive snapshots that differ only in ordinary keys. They share this object before the index exists, so a reader
 * that is behind computes it once too.
 *
 * <p>The first lookup updates the index that was last computed for any snapshot of the series. That is usually the preceding one, but
 * any other gives the same result, so snapshots need no links to each other and readers no lock.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class LazyIndex {
    private final AtomicReference<ProviderIndex> lastComputed;
    private final AtomicReference<@Nullable ProviderIndex> own = new AtomicReference<>();

    /** Begins a series. */
    public LazyIndex() {
        this(new AtomicReference<>(ProviderIndex.EMPTY));
    }

    private LazyIndex(AtomicReference<ProviderIndex> lastComputed) {
        this.lastComputed = lastComputed;
    }

    /** {@return the index for a later snapshot, in which an offer or a member may have changed} */
    public LazyIndex next() {
        return new LazyIndex(lastComputed);
    }

    /** {@return the index if it has been computed} */
    public @Nullable ProviderIndex known() {
        return own.get();
    }

    /** Computes the index. Threads that race get the same object. */
    public ProviderIndex compute(
            ImmutableSortedMemberTable members,
            Optional<String> readerZone,
            Function<MemberPicture, OfferStamp> stampOf,
            Predicate<MemberPicture> hasRequiredKeys) {
        ProviderIndex base = Objects.requireNonNull(lastComputed.get());
        ProviderIndex index = base.updatedTo(members, readerZone, stampOf, hasRequiredKeys);
        ProviderIndex other = own.compareAndExchange(null, index);
        if (other != null) {
            return other;
        }
        lastComputed.set(index);
        return index;
    }
}
