/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.testkit.Allocation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** Checks that a lookup costs what has changed. The small cluster has 100 offers, and the large one 10,000. */
class LookupCostTest {
    private static final ClusterPicture SMALL = LargeCluster.of(5);
    private static final ClusterPicture LARGE = LargeCluster.of(500);

    private ClusterPicture picture = SMALL;

    @Test
    void anOfferCostsAtMostTwiceAsMuchAmongAHundredTimesAsMany() {
        assertScales((before, step) -> LargeCluster.offer(before, "s1", step + 1));
    }

    @Test
    void aDeathCostsAtMostTwiceAsMuchAmongAHundredTimesAsManyOffers() {
        assertScales((before, step) -> LargeCluster.state(before, step % 2 == 1));
    }

    private void assertScales(BiFunction<ClusterPicture, Integer, ClusterPublication> change) {
        long small = bytes(SMALL, change);
        long large = bytes(LARGE, change);

        System.out.println("LookupCostTest: " + small + " and " + large + " bytes");
        assertThat(large).isLessThan(2 * small);
    }

    private long bytes(ClusterPicture first, BiFunction<ClusterPicture, Integer, ClusterPublication> change) {
        picture = first;
        return Allocation.perStep(10, step -> {
            picture = picture.after(change.apply(picture, step));
            assertThat(picture.owner("s1", "key")).isPresent();
        });
    }

    @Test
    void aReaderThatIsBehindPaysForAnOfferOnceAndNotAtEachLaterWrite() {
        List<ClusterPicture> backlog = new ArrayList<>();
        picture = LARGE.after(LargeCluster.offer(LARGE, "other", 1));
        for (int i = 0; i < 200; i++) {
            picture = picture.after(LargeCluster.write(picture, "load"));
            backlog.add(picture);
        }

        ProviderIndex first = PictureInternals.index(backlog.get(0));

        assertThat(backlog)
                .allSatisfy(later -> assertThat(PictureInternals.index(later)).isSameAs(first));
    }

    @Test
    void theOffersOfAMemberShareEqualMetadata() {
        ProviderIndex index = PictureInternals.index(SMALL);

        assertThat(index.metadata(SMALL.providers("s1").get(0)))
                .isNotEmpty()
                .isSameAs(index.metadata(SMALL.providers("s2").get(0)));
    }

    @Test
    void aScrapeDoesNotCountTheServicesAgain() {
        ProviderIndex index = PictureInternals.index(LARGE);

        assertThat(Allocation.perStep(
                        10, step -> assertThat(index.serviceCount()).isEqualTo(2_000)))
                .isLessThan(2_000);
    }

    @Test
    void aFilteredLookupDoesNotFilterAgain() {
        ProviderIndex index = PictureInternals.index(SMALL);
        Selection selection = Selection.ALL.where("version", "v0");

        long unfiltered = Allocation.perStep(
                100, step -> assertThat(index.owner("s1", Selection.ALL, "key")).isPresent());
        long filtered = Allocation.perStep(
                100, step -> assertThat(index.owner("s1", selection, "key")).isPresent());

        assertThat(filtered).isLessThan(unfiltered + 200);
    }
}
