/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.picture;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.snapshot.OfferStamp;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a snapshot that are not API.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class PictureInternals {
    /** The private methods of the snapshots. */
    public record Accessors(
            Function<ClusterPicture, ProviderIndex> index,
            ToLongFunction<ClusterPicture> epoch,
            BiFunction<ClusterPicture, ClusterAccess, ClusterPicture> refresh,
            BinaryOperator<MemberPicture> withPauseOf,
            Function<MemberPicture, OfferStamp> stamp) {}

    private static volatile @Nullable Accessors installed;

    private PictureInternals() {}

    /** Only {@link ClusterPicture} calls this method, before it creates the first snapshot. */
    public static void install(Accessors value) {
        installed = value;
    }

    private static Accessors accessors() {
        return Objects.requireNonNull(installed);
    }

    /** {@return the index of a snapshot's offers and providers} */
    public static ProviderIndex index(ClusterPicture picture) {
        return accessors().index().apply(picture);
    }

    /** {@return the unsigned number that names the series to which a snapshot's sequence number belongs} */
    public static long epoch(ClusterPicture picture) {
        return accessors().epoch().applyAsLong(picture);
    }

    /** {@return the latest snapshot of a node with the heartbeats and seed addresses of its engine} It copies no keys. */
    public static ClusterPicture refreshed(ClusterPicture latest, ClusterAccess access) {
        return accessors().refresh().apply(latest, access);
    }

    /** {@return a member with the pause that it has in a later snapshot} */
    public static MemberPicture withPauseOf(MemberPicture member, MemberPicture later) {
        return accessors().withPauseOf().apply(member, later);
    }

    /** {@return the cached result of {@link ProviderIndex#namesOf}} */
    public static List<String> offerNames(MemberPicture member) {
        return accessors().stamp().apply(member).names(() -> ProviderIndex.namesOf(member));
    }
}
