/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.detection.DetectorRule;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class DefaultsTest {
    private static GossipNodeOptions recommended() {
        return new GossipNodeOptions().setDefaults("0.6");
    }

    /** Once a version is released, its list never changes. An addition needs a new version. */
    @Test
    void version06SelectsExactlyTheseValues() {
        GossipNodeOptions options = recommended();

        assertThat(NodeOptionTable.OPTIONS.options())
                .filteredOn(option -> !Objects.equals(options.values.find(option), option.byDefault()))
                .map(option -> NodeOptionTable.OPTIONS.setting(option) + "=" + options.values.find(option))
                .containsExactlyInAnyOrderElementsOf("""
                        defaults=0.6
                        node-left-delay=60000
                        bootstrap-wait=120000
                        exit-handover=true
                        keep-vote=true
                        pause-timeout=16000
                        """.lines().toList());
    }

    @Test
    void version07AddsExactlyTheseValues() {
        GossipNodeOptions earlier = recommended();
        GossipNodeOptions options = new GossipNodeOptions().setDefaults("0.7");

        assertThat(NodeOptionTable.OPTIONS.options())
                .filteredOn(option -> !Objects.equals(options.values.find(option), earlier.values.find(option)))
                .map(option -> NodeOptionTable.OPTIONS.setting(option) + "=" + options.values.find(option))
                .containsExactlyInAnyOrderElementsOf("""
                        defaults=0.7
                        hold-isolated=true
                        keep-messages=true
                        lenient-sessions=true
                        operation-timeout=60000
                        """.lines().toList());
    }

    @Test
    void aSettingOverridesTheDefaultsInAnyOrder() {
        GossipNodeOptions before =
                new GossipNodeOptions().setPauseTimeout(Duration.ZERO).setDefaults("0.6");

        assertThat(before).isEqualTo(recommended().setPauseTimeout(Duration.ZERO));
        assertThat(new GossipNodeOptions(before.toJson()).getPauseTimeout()).isZero();
    }

    @Test
    void copiesStillFollowTheVersion() {
        JsonObject original = new GossipNodeOptions().toJson();

        assertThat(new GossipNodeOptions(recommended()).getPauseTimeout()).hasSeconds(16);
        assertThat(new GossipNodeOptions(original.put("defaults", 0.6)).getPauseTimeout())
                .hasSeconds(16);
        assertThat(new GossipNodeOptions(recommended().toJson())
                        .setDefaults(null)
                        .getPauseTimeout())
                .isZero();
    }

    @Test
    void aTunedFailureDetectorKeepsItsMeaning() {
        assertThat(recommended().setPhiThreshold(4).getPauseTimeout()).isZero();
        assertThat(recommended().setDetector(DetectorRule.REFERENCE).getPauseTimeout())
                .isZero();
        assertThat(recommended().setSilenceTimeoutMillis(0L).getPauseTimeout()).isZero();
        assertThat(recommended().setSilenceTimeoutMillis(10_000L).getPauseTimeout())
                .hasSeconds(40);
    }

    @Test
    void acceptsTheNameOfAReleaseAndAQuotedBoolean() {
        assertThat(new GossipNodeOptions().setDefaults("0.6.0")).isEqualTo(recommended());
        assertThat(new GossipNodeOptions(JsonObject.of("defaults", "0.6.0", "keepVote", "false")))
                .isEqualTo(recommended().setKeepVote(false));
    }

    @Test
    void rejectsAnUnknownVersion() {
        assertThatThrownBy(() -> recommended().setDefaults("0.8"))
                .hasMessage(
                        "defaults must be 0.6 or 0.7, was '0.8'. There are no defaults 0.8; the recommended value is 0.7");
    }
}
