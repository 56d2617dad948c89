/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.testkit.RandomSeed;
import io.gossip.web.FakeNode;
import io.gossip.web.RandomCluster;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each poll in these tests is its own interest. */
class InterestTableTest {
    private ClusterPicture own = RandomCluster.first();
    private ClusterPicture view = own;
    private int indexReads;
    private final InterestTable<Interest> table = new InterestTable<>(() -> {
        indexReads++;
        return PictureInternals.index(own);
    });

    private static List<Interest> interests() {
        List<Interest> all = new ArrayList<>(List.of(new Interest.Members(), new Interest.Offers(Optional.empty())));
        for (String service : RandomCluster.SERVICES) {
            all.add(new Interest.Offers(Optional.of(service)));
            all.add(new Interest.Providers(service));
        }
        for (String prefix : List.of("", "a", "ab", "b")) {
            all.add(new Interest.Members(Optional.of(prefix)));
            all.add(new Interest.Keys(Optional.empty(), prefix));
            all.add(new Interest.Keys(Optional.of("self"), prefix));
            all.add(new Interest.Keys(Optional.of("m0"), prefix));
        }
        return all;
    }

    /** The member runs ahead of the view, and polls come and go, as they do in a server. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noPollKeepsOutdatedDataOnceTheViewHasCaughtUp(boolean pollsAllOffers) {
        Random random = new Random(RandomSeed.get());
        List<Interest> interests = interests();
        if (!pollsAllOffers) { // with that poll, no offer is skipped
            interests.remove(new Interest.Offers(Optional.empty()));
        }
        Queue<ClusterPublication> backlog = new ArrayDeque<>();
        Map<Interest, Object> held = new HashMap<>();
        int answered = 0;
        for (int step = 0; step < 4_000; step++) {
            Interest added = interests.get(random.nextInt(interests.size()));
            if (!held.containsKey(added)) {
                table.add(added, added, view);
                held.put(added, read(added, table.ownIndex()));
            }
            if (backlog.isEmpty() || random.nextInt(3) == 0) {
                ClusterPublication next = RandomCluster.after(own, random);
                own = own.after(next);
                backlog.add(next);
                continue;
            }
            ClusterPublication publication = backlog.remove();
            view = view.after(publication);
            for (Interest woken : table.concernedBy(publication, view)) {
                assertThat(held).containsKey(woken);
                if (!read(woken, table.ownIndex()).equals(held.get(woken))) {
                    table.remove(woken, woken);
                    held.remove(woken);
                    answered++;
                }
            }
            if (backlog.isEmpty()) {
                held.forEach((interest, data) -> assertThat(read(interest, PictureInternals.index(own)))
                        .as("%s", interest)
                        .isEqualTo(data));
            }
        }
        assertThat(answered).isGreaterThan(500);
    }

    private Object read(Interest interest, ProviderIndex index) {
        return switch (interest) {
            case Interest.Keys keys ->
                view.member(keys.nodeId().orElse("self"))
                        .map(member ->
                                List.of(member.identity(), member.state(), List.copyOf(member.entries(keys.prefix()))));
            case Interest.Offers offers -> offers.service().map(index::offers).orElseGet(index::offers);
            case Interest.Providers providers ->
                view.owners(providers.service(), "key", 9).stream()
                        .map(owner -> List.of(
                                owner, view.member(owner.member()).orElseThrow().zone()))
                        .toList();
            case Interest.Anything _ -> view.sequence();
            case Interest.Members members ->
                view.members().stream()
                        .map(member -> List.of(
                                member.identity(),
                                member.state(),
                                view.isReady(member),
                                members.keys().map(prefix -> List.copyOf(member.entries(prefix))),
                                member.service(),
                                List.copyOf(member.entries(ReservedKeys.PREFIX))))
                        .toList();
        };
    }

    @Test
    void aChangeWakesOnlyThePollsThatItConcerns() {
        publish("ready", "v");
        publish(OfferKey.PREFIX + "s0/1", offer("s0"));
        interests().forEach(interest -> table.add(interest, interest, view));
        table.add(new Interest.Anything(), new Interest.Anything(), view);
        assertThat(table.ownIndex().size()).isEqualTo(1);

        assertThat(publish("ac", "v"))
                .containsExactlyInAnyOrder(
                        new Interest.Anything(),
                        new Interest.Members(Optional.of("")),
                        new Interest.Members(Optional.of("a")),
                        new Interest.Keys(Optional.empty(), ""),
                        new Interest.Keys(Optional.empty(), "a"),
                        new Interest.Keys(Optional.of("self"), ""),
                        new Interest.Keys(Optional.of("self"), "a"));
        assertThat(publish(OfferKey.PREFIX + "s1/1", offer("s1")))
                .filteredOn(poll -> !(poll instanceof Interest.Members(var keys) && keys.isPresent()))
                .containsExactlyInAnyOrder(
                        new Interest.Anything(),
                        new Interest.Members(),
                        new Interest.Keys(Optional.empty(), ""),
                        new Interest.Keys(Optional.of("self"), ""),
                        new Interest.Offers(Optional.empty()),
                        new Interest.Offers(Optional.of("s1")),
                        new Interest.Providers("s1"));
    }

    @Test
    void aPollThatSawAShortLivedOfferIsWokenAlthoughNoPublicationFindsTheOffer() {
        Interest other = new Interest.Offers(Optional.of("s0"));
        Interest poll = new Interest.Offers(Optional.of("s1"));
        table.add(other, other, view);
        publish("ready", "v");
        ClusterPublication offered = write(OfferKey.PREFIX + "s1/1", offer("s1"));
        table.add(poll, poll, view);
        assertThat(table.ownIndex().offers("s1")).hasSize(1);
        write(OfferKey.PREFIX + "s1/1", "malformed");

        assertThat(table.concernedBy(offered, view.after(offered))).containsExactly(poll);
    }

    @Test
    void anOfferThatNobodyPollsNeedsNoIndex() {
        Interest poll = new Interest.Offers(Optional.of("s0"));
        table.add(poll, poll, view);
        publish("ready", "v");
        int before = indexReads;

        assertThat(publish(OfferKey.PREFIX + "s01/1", offer("s01"))).isEmpty();

        assertThat(indexReads).isEqualTo(before);
        assertThat(publish(OfferKey.PREFIX + "s0/1", offer("s0"))).containsExactly(poll);
    }

    private static String offer(String name) {
        return new ServiceInfo(name, false, 0, "127.0.0.1:1").toJson().encode();
    }

    private ClusterPublication write(String key, String value) {
        long next = own.sequence() + 1;
        KeyChange change = new KeyChange(key, value, next, KeyChange.Kind.SET);
        KeysPublication publication = new KeysPublication(next, "c", FakeNode.SELF, false, next, 0, List.of(change));
        own = own.after(publication);
        return publication;
    }

    private Set<Interest> publish(String key, String value) {
        ClusterPublication publication = write(key, value);
        view = own;
        return table.concernedBy(publication, view);
    }
}
