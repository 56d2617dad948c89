/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.LargeCluster;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.testkit.Allocation;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class ServiceMetersTest {
    private ClusterPicture picture = LargeCluster.of(0);

    @Test
    void anOfferCostsAtMostTwiceAsMuchAmongAHundredTimesAsMany() {
        assertThat(bytesPerOffer(500)).isLessThan(2 * bytesPerOffer(5));
    }

    private long bytesPerOffer(int members) {
        ServiceMeters meters = new ServiceMeters(new SimpleMeterRegistry(), Tags.empty());
        picture = LargeCluster.of(members);
        return Allocation.perStep(10, step -> {
            picture = picture.after(LargeCluster.offer(picture, "s1", step + 1));
            meters.update(PictureInternals.index(picture));
        });
    }
}
