/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.eventbus.MemberPicture;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stands for all that a {@link ProviderIndex} reads from a member. The member's snapshots share it until something of that changes.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class OfferStamp {
    private static volatile @Nullable Function<MemberPicture, OfferStamp> accessor;

    // Computed lazily. Two threads may race, and compute the same result.
    private volatile @Nullable List<String> names;

    /** Registers the accessor for a member's stamp, which is not API. Only {@link MemberPicture} calls this method. */
    public static void install(Function<MemberPicture, OfferStamp> value) {
        accessor = value;
    }

    static OfferStamp of(MemberPicture member) {
        return Objects.requireNonNull(accessor).apply(member);
    }

    /** {@return the sorted names of the services that a member's keys offer in any state, including its registered service} */
    public static List<String> namesOf(MemberPicture member) {
        OfferStamp stamp = of(member);
        List<String> known = stamp.names;
        if (known == null) {
            known = MemberOffers.published(member).stream()
                    .map(OfferStatus::name)
                    .distinct()
                    .sorted()
                    .toList();
            stamp.names = known;
        }
        return known;
    }
}
