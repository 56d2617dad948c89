/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Zones;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.StatesKey;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

/** Random publications about a few members, keys and services, so that the changes collide often. */
public final class RandomCluster {
    public static final List<String> SERVICES = List.of("s0", "s1", "s2");
    public static final List<String> KEYS = List.of("a", "ab", "b", "ready");

    private RandomCluster() {}

    public static ClusterPicture first() {
        return ClusterPicture.of(
                0,
                new ClusterSnapshot(
                        "c", FakeNode.SELF, List.of(FakeNode.member(FakeNode.SELF, MemberState.LIVE, 1)), List.of()),
                List.of("ready"));
    }

    public static ClusterPublication after(ClusterPicture picture, Random random) {
        long next = picture.sequence() + 1;
        NodeIdentity other = FakeNode.identity("m" + random.nextInt(2), random.nextInt(4) / 3, "127.0.0.1:1");
        if (random.nextInt(8) == 0) {
            int kind = new int[] {0, 0, 0, 0, 0, 1, 2, 3}[random.nextInt(8)];
            IntFunction<List<NodeIdentity>> when = wanted -> kind == wanted ? List.of(other) : List.of();
            return new MembersPublication(
                    next, "c", when.apply(0), when.apply(0), when.apply(1), when.apply(2), when.apply(3), List.of());
        }
        NodeIdentity member = random.nextInt(3) == 0 ? FakeNode.SELF : other;
        return new KeysPublication(next, "c", member, random.nextInt(50) == 0, next, 0, List.of(change(next, random)));
    }

    private static KeyChange change(long version, Random random) {
        String name = SERVICES.get(random.nextInt(SERVICES.size()));
        String offer = new ServiceInfo(name, false, 0, "127.0.1." + (1 + random.nextInt(2)) + ":1")
                .toJson()
                .put("metadata", JsonObject.of("version", "ü" + random.nextInt(2)))
                .encode();
        List<String> entry = switch (random.nextInt(10)) {
            case 0, 1, 2 -> List.of(KEYS.get(random.nextInt(KEYS.size())), "v");
            case 3 -> List.of("ready", "v");
            case 4 -> List.of(Zones.KEY, "z" + random.nextInt(2));
            case 5 -> List.of(StatesKey.KEY, "{\"" + name + "/1\":{\"state\":\"failing\"}}");
            case 6 -> List.of(ServiceInfo.KEY, offer);
            default -> List.of(OfferKey.PREFIX + name + "/1", offer);
        };
        return random.nextInt(4) == 0
                ? new KeyChange(entry.get(0), "", version, KeyChange.Kind.DELETED)
                : new KeyChange(entry.get(0), entry.get(1), version, KeyChange.Kind.SET);
    }
}
