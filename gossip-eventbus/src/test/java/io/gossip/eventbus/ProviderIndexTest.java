/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Pause;
import io.gossip.eventbus.OfferModel.Row;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.Provider;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.testkit.RandomSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ProviderIndexTest {
    private record Filter(Selection selection, Predicate<Row> matches) {}

    private static final List<Filter> FILTERS = List.of(
            new Filter(Selection.ALL, row -> true),
            new Filter(
                    Selection.ALL.where("version", "v1"), row -> row.metadata().containsValue("v1")),
            new Filter(Selection.ALL.shard(1), row -> row.provider().service().shard() == 1));

    @Test
    void everyLookupAgreesWithANaiveModelInWhateverOrderSnapshotsAreRead() {
        Random random = new Random(RandomSeed.get());
        int providers = 0;
        for (int run = 0; run < 4; run++) {
            RandomOffers offers = new RandomOffers(random);
            ClusterPicture picture = RandomOffers.empty(run % 2 == 0 ? List.of() : List.of(RandomOffers.REQUIRED));
            List<ClusterPicture> history = new ArrayList<>();
            ClusterPicture lastRead = picture;
            for (int step = 0; step < 250; step++) {
                picture = random.nextInt(10) == 0 ? paused(picture, random) : picture.after(offers.after(picture));
                history.add(picture);
                if (random.nextInt(3) > 0) {
                    ClusterPicture read = history.get(Math.max(0, step - random.nextInt(2) * random.nextInt(20)));
                    providers += compareLookups(read, "key" + step);
                    compareChanges(lastRead, read);
                    lastRead = read;
                }
            }
        }
        assertThat(providers).isGreaterThan(500);
    }

    private static ClusterPicture paused(ClusterPicture picture, Random random) {
        List<Pause> pauses = List.of(Pause.NONE, Pause.NONE, Pause.NONE, Pause.SHORT, Pause.LONG);
        return picture.withPauses(member -> pauses.get(random.nextInt(pauses.size())));
    }

    private static int compareLookups(ClusterPicture picture, String key) {
        ProviderIndex index = PictureInternals.index(picture);
        Map<String, List<ServiceProvider>> services = new TreeMap<>();
        List<String> names = new ArrayList<>();
        int size = 0;
        for (String name : RandomOffers.NAMES) {
            OfferModel model = new OfferModel(picture, name);
            assertThat(shown(index, name))
                    .isEqualTo(model.shown().stream().map(Row::describe).toList());
            assertThat(index.providerCount(name)).isEqualTo(model.providers().size());
            FILTERS.forEach(filter -> compareSelection(index, name, model, filter, key));
            size += model.providers().size();
            services.put(name, providersOf(model.servers(row -> true)));
            if (!model.shown().isEmpty()) {
                names.add(name);
            }
        }
        services.values().removeIf(List::isEmpty);
        assertThat(picture.services()).isEqualTo(services);
        assertThat(List.copyOf(index.offerNames())).isEqualTo(names);
        assertThat(index.size()).isEqualTo(size);
        assertThat(picture.spectators())
                .isEqualTo(picture.liveMembers().stream()
                        .filter(member -> member.service().isEmpty()
                                && member.entries(OfferKey.PREFIX).stream()
                                        .noneMatch(entry -> entry.value().startsWith("{")))
                        .toList());
        return size;
    }

    private static void compareSelection(
            ProviderIndex index, String name, OfferModel model, Filter filter, String key) {
        Selection selection = filter.selection();
        List<Row> servers = model.servers(filter.matches());
        List<Row> running =
                servers.stream().filter(row -> row.state().equals("ready")).toList();
        List<ServiceProvider> preferred = providersOf(running.isEmpty() ? servers : running);
        List<ServiceProvider> owners = model.owners(filter.matches(), key, 3);

        assertThat(index.listed(name, selection)).isEqualTo(providersOf(servers));
        assertThat(index.providers(name, selection).stream()
                        .map(Provider::paused)
                        .toList())
                .isEqualTo(servers.stream().map(row -> !running.contains(row)).toList());
        assertThat(index.preferred(name, selection)).isEqualTo(preferred);
        assertThat(index.preferred(providersOf(servers))).isEqualTo(preferred);
        assertThat(index.owners(name, selection, key, 3)).isEqualTo(owners);
        assertThat(index.owner(name, selection, key)).isEqualTo(owners.stream().findFirst());
        assertThat(servers.stream().map(row -> index.metadata(row.provider())).toList())
                .isEqualTo(servers.stream().map(Row::metadata).toList());
    }

    private static void compareChanges(ClusterPicture from, ClusterPicture to) {
        ProviderIndex before = PictureInternals.index(from);
        ProviderIndex after = PictureInternals.index(to);
        List<String> changed = after.changedSince(before);
        for (String name : RandomOffers.NAMES) {
            if (!shown(before, name).equals(shown(after, name))
                    || !before.owners(name, Selection.ALL, "k", 3).equals(after.owners(name, Selection.ALL, "k", 3))) {
                assertThat(changed).contains(name);
                assertThat(after.identity(name)).isNotEqualTo(before.identity(name));
                assertThat(after.identity()).isNotEqualTo(before.identity());
            }
        }
    }

    private static List<String> shown(ProviderIndex index, String name) {
        return index.offers(name).stream()
                .map(offer -> offer.listing().provider() + " " + offer.listing().metadata() + " " + offer.state())
                .toList();
    }

    private static List<ServiceProvider> providersOf(List<Row> rows) {
        return rows.stream().map(Row::provider).toList();
    }

    @Test
    void anOfferLeavesTheOtherServicesOfItsMemberAsTheyAre() {
        ClusterPicture before = offering(offering(Samples.alone(0), "kept", 1), "changed", 1);
        List<ServiceProvider> kept = before.providers("kept");

        ClusterPicture after = offering(before, "changed", 2);

        assertThat(PictureInternals.index(after).changedSince(PictureInternals.index(before)))
                .containsExactly("changed");
        assertThat(after.providers("kept")).hasSize(1).isSameAs(kept);
    }

    @Test
    void filteredResultsAreReusedButCallersCannotFillTheCache() {
        ProviderIndex index = PictureInternals.index(offering(Samples.alone(0), "a", 1));
        List<ServiceProvider> first = index.listed("a", Selection.ALL.where("version", "v1"));
        assertThat(index.listed("a", Selection.ALL.where("version", "v1")))
                .hasSize(1)
                .isSameAs(first);

        for (int shard = 1; shard <= 100; shard++) {
            assertThat(index.listed("a", Selection.ALL.shard(shard))).isEmpty();
        }

        assertThat(index.listed("a", Selection.ALL.where("version", "v1")))
                .isEqualTo(first)
                .isNotSameAs(first);
    }

    private static ClusterPicture offering(ClusterPicture picture, String name, int version) {
        NodeIdentity member = picture.self();
        long next = picture.sequence() + 1;
        String value = RandomOffers.offer(name, "127.0.0.1:1", version).encode();
        return picture.after(Samples.keys(next, member, Samples.set(OfferKey.PREFIX + name + "/1", value, next + 1)));
    }
}
