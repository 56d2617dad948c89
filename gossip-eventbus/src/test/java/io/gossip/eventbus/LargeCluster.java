/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.internal.index.OfferKey;
import java.util.List;
import java.util.stream.IntStream;

/** Snapshots in which each member has 20 offers, and each service five providers. */
public final class LargeCluster {
    private static final int OFFERS = 20;

    private LargeCluster() {}

    static NodeIdentity member(int number) {
        return RandomOffers.identity(number, 1);
    }

    public static ClusterPicture of(int members) {
        ClusterPicture picture = Samples.alone(0);
        for (int i = 0; i < members; i++) {
            int firstService = i / 5 * OFFERS;
            picture = picture.after(Samples.joined(picture.sequence() + 1, member(i)));
            KeyChange[] offers = IntStream.range(0, OFFERS)
                    .mapToObj(at -> offer("s" + (firstService + at), 0, at + 1))
                    .toArray(KeyChange[]::new);
            picture = picture.after(Samples.keys(picture.sequence() + 1, member(i), offers));
        }
        return picture;
    }

    /** {@return a change of an offer of the first member} */
    public static KeysPublication offer(ClusterPicture picture, String name, int version) {
        long next = picture.sequence() + 1;
        return Samples.keys(next, member(0), offer(name, version, OFFERS + next));
    }

    static KeysPublication write(ClusterPicture picture, String key) {
        long next = picture.sequence() + 1;
        return Samples.keys(next, member(0), Samples.set(key, "v", OFFERS + next));
    }

    static MembersPublication state(ClusterPicture picture, boolean isLive) {
        List<NodeIdentity> first = List.of(member(0));
        List<NodeIdentity> none = List.of();
        return new MembersPublication(
                picture.sequence() + 1, "c", none, isLive ? first : none, isLive ? none : first, none, none, none);
    }

    private static KeyChange offer(String name, int version, long keyVersion) {
        return Samples.set(
                OfferKey.PREFIX + name + "/1",
                RandomOffers.offer(name, "127.0.0.1:1", version).encode(),
                keyVersion);
    }
}
