/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipService;
import io.gossip.examples.EmbedInYourApplication;
import io.gossip.examples.manual.ManualCluster.Setup;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The program of {@code getting-started/embedding.md}. */
@Tag("slow")
class TutorialTest {
    @ParameterizedTest
    @EnumSource
    void twoCopiesGreetEachOther(Setup setup) {
        ManualCluster.bare(setup, "one", "two")
                .deploy(1, app -> app.vertx().deployVerticle(new EmbedInYourApplication()))
                .check(cluster -> {
                    App one = cluster.app("one");
                    int before = one.printed().size();
                    cluster.simulation().sleep(Duration.ofSeconds(15));
                    assertThat(one.printed().stream().skip(before)).containsOnly("hello from one", "hello from two");
                    assertThat(one.printed())
                            .filteredOn(line -> !line.startsWith("hello"))
                            .endsWith("live: [one, two]");
                    assertThat(one.printed().contains("dead: two")).isEqualTo(cluster.hasRestarted());
                    assertThat(one.call(vertx -> GossipService.create(vertx, "gossip")
                                            .get("two", "color"))
                                    .value())
                            .isEqualTo("red");

                    cluster.restart("two");
                    assertThat(one.printed().stream().skip(before))
                            .contains("left: two")
                            .noneMatch(line -> line.contains("failed"));
                });
    }
}
