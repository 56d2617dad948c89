/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Zones;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.StatesKey;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

/** Random publications about a few members and services, so that the changes collide often. */
final class RandomOffers {
    static final List<String> NAMES = List.of("s0", "s1", "s2", "s3");
    static final String REQUIRED = "ready";

    private final Random random;
    private long version;

    RandomOffers(Random random) {
        this.random = random;
    }

    static ClusterPicture empty(List<String> requiredKeys) {
        return ClusterPicture.of(0, new ClusterSnapshot("c", Samples.A, List.of(), List.of()), requiredKeys);
    }

    static NodeIdentity identity(int member, int generation) {
        return new NodeIdentity("m" + member, generation, GossipAddress.parse("127.0.0.1:" + (1 + member)));
    }

    static JsonObject offer(String name, String address, int version) {
        return new ServiceInfo(name, false, 0, address)
                .toJson()
                .put("metadata", JsonObject.of("version", "v" + version));
    }

    ClusterPublication after(ClusterPicture picture) {
        long sequence = picture.sequence() + 1;
        NodeIdentity member = identity(random.nextInt(4), random.nextInt(4) / 3);
        if (picture.member(member).isEmpty() || random.nextInt(6) == 0) {
            int kind = new int[] {0, 0, 0, 0, 0, 0, 1, 1, 2, 3}[random.nextInt(10)];
            IntFunction<List<NodeIdentity>> when = wanted -> kind == wanted ? List.of(member) : List.of();
            return new MembersPublication(
                    sequence,
                    "c",
                    List.of(member),
                    when.apply(0),
                    when.apply(1),
                    when.apply(2),
                    when.apply(3),
                    List.of());
        }
        List<KeyChange> changes = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            changes.add(change());
        }
        return new KeysPublication(sequence, "c", member, random.nextInt(40) == 0, version, 0, changes);
    }

    private KeyChange change() {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        int port = 1 + random.nextInt(2);
        JsonObject offer = offer(name, "127.0.1." + (1 + random.nextInt(3)) + ":" + port, random.nextInt(2));
        if (random.nextInt(3) == 0) {
            offer.put("sharded", true).put("shard", random.nextInt(2));
        }
        offer.put("busy", random.nextInt(5) == 0);
        String key = OfferKey.PREFIX + name + "/" + port;
        JsonObject state = JsonObject.of("state", random.nextBoolean() ? "failing" : "drained");
        return switch (random.nextInt(12)) {
            case 0, 1 -> change(REQUIRED, "yes");
            case 2 -> change("load", "l" + version);
            case 3 -> change(Zones.KEY, "z" + random.nextInt(2));
            case 4 ->
                change(StatesKey.KEY, JsonObject.of(name + "/" + port, state).encode());
            case 5 -> change(ServiceInfo.KEY, offer.encode());
            case 6 -> change(OfferKey.PREFIX + name + "/bus", "{}");
            default -> change(key, random.nextInt(10) == 0 ? "malformed" : offer.encode());
        };
    }

    private KeyChange change(String key, String value) {
        return switch (random.nextInt(8)) {
            case 0 -> new KeyChange(key, "", ++version, KeyChange.Kind.DELETED);
            case 1 -> new KeyChange(key, "", ++version, KeyChange.Kind.EXPIRED);
            default -> Samples.set(key, value, ++version);
        };
    }
}
