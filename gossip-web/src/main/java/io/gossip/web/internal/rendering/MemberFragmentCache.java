/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches a rendered fragment per member. A member's snapshot is the same object until it changes, so the cache compares
 * by identity. It does not keep that snapshot, with all its keys, in the heap.
 *
 * <p><b>Threads:</b> thread-safe; concurrent callers block each other.
 */
public final class MemberFragmentCache<T> {
    private final BiFunction<MemberPicture, @Nullable T, T> renderer;
    private final AtomicLong renderCount = new AtomicLong();
    private List<Entry<T>> entries = List.of();

    public MemberFragmentCache(Function<MemberPicture, T> renderer) {
        this((member, earlier) -> renderer.apply(member));
    }

    /** Creates a cache whose renderer also gets the member's previous fragment, or null. */
    public MemberFragmentCache(BiFunction<MemberPicture, @Nullable T, T> renderer) {
        this.renderer = renderer;
    }

    /** Returns the fragments of all members in order, and evicts those of members that are no longer listed. */
    public List<T> of(ClusterPicture picture) {
        return of(picture.members());
    }

    /** Does the same for any list of members in identity order. */
    public synchronized List<T> of(List<MemberPicture> members) {
        List<Entry<T>> next = new ArrayList<>(members.size());
        List<T> fragments = new ArrayList<>(members.size());
        int at = 0;
        for (MemberPicture member : members) {
            NodeIdentity identity = member.identity();
            while (at < entries.size() && entries.get(at).isBefore(identity)) {
                at++;
            }
            boolean isKnown = at < entries.size() && entries.get(at).identity().equals(identity);
            Entry<T> entry = entryOf(member, isKnown ? entries.get(at++) : null);
            next.add(entry);
            fragments.add(entry.fragment());
        }
        entries = next;
        return fragments;
    }

    /** Returns the fragments of the members that match a filter. */
    public Stream<T> of(ClusterPicture picture, Predicate<MemberPicture> filter) {
        List<T> all = of(picture);
        return IntStream.range(0, all.size())
                .filter(i -> filter.test(picture.members().get(i)))
                .mapToObj(all::get);
    }

    /** Returns the number of fragments rendered so far. */
    public long renderCount() {
        return renderCount.get();
    }

    private Entry<T> entryOf(MemberPicture member, @Nullable Entry<T> known) {
        if (known != null && known.member().refersTo(member)) {
            return known;
        }
        renderCount.incrementAndGet();
        return new Entry<>(
                member.identity(),
                new WeakReference<>(member),
                renderer.apply(member, known == null ? null : known.fragment()));
    }

    private record Entry<T>(NodeIdentity identity, WeakReference<MemberPicture> member, T fragment) {
        boolean isBefore(NodeIdentity other) {
            return !identity.equals(other)
                    && identity.compareTo(other) < 0; // the first test is cheap, and usually decides
        }
    }
}
