/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import static io.gossip.config.internal.source.SampleKeys.asFlags;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LayeredConfigurationTest {
    private static final ConfigKeyCatalog KEYS = SampleKeys.KEYS;

    @Test
    void aHigherLayerOverridesALowerOne() {
        LayeredConfiguration configuration = layered(List.of(
                List.of(inFile("mode", "slow"), inFile("phi", "1"), inFile("limit", "1"), inFile("seed", "a:1", "b:2")),
                List.of(inEnvironment("phi", "2"), inEnvironment("limit", "2"), inEnvironment("seed", "c:3")),
                List.of(option("limit", "3"))));

        assertThat(asFlags(configuration.settings()))
                .containsExactly("--seed=c:3", "--limit=3", "--phi=2", "--mode=slow");
        assertThat(configuration.settings())
                .extracting(setting -> setting.origin().where())
                .containsExactly("GOSSIP_SEED", "--limit", "GOSSIP_PHI", "f.yaml:1");
    }

    @Test
    void anEmptyListReplacesTheListOfALowerLayer() {
        LayeredConfiguration configuration =
                layered(List.of(List.of(inFile("seed", "a:1")), List.of(inEnvironment("seed"))));

        assertThat(asFlags(configuration.settings())).isEmpty();
    }

    @Test
    void aKeyReplacesItsAlternativeInALowerLayer() {
        assertThat(asFlags(layered(List.of(List.of(inFile("interval", "1s")), List.of(option("interval-ms", "5"))))
                        .settings()))
                .containsExactly("--interval-ms=5");
        assertThat(asFlags(layered(List.of(List.of(inFile("interval-ms", "5")), List.of(option("interval", "1s"))))
                        .settings()))
                .containsExactly("--interval=1s");
        assertThat(layered(List.of(List.of(inFile("interval-ms", "5"), inFile("interval", "1s"))))
                        .sourceErrors())
                .singleElement()
                .asString()
                .contains("interval-ms", "set only one of them");
    }

    @Test
    void namesTheKeysInWhichTwoDiffer() {
        LayeredConfiguration one = layered(List.of(List.of(inFile("mode", "slow"), inFile("phi", "1"))));
        LayeredConfiguration other = layered(List.of(List.of(inFile("phi", "1"), inFile("strict", "true"))));

        assertThat(one.differences(other)).extracting(ConfigKey::name).containsExactly("mode", "strict");
        assertThat(one.differences(one)).isEmpty();
    }

    @Test
    void keepsTheRunningValuesOfDeferredKeys() {
        LayeredConfiguration running = layered(List.of(List.of(inFile("mode", "slow"), inFile("phi", "1"))));
        LayeredConfiguration read =
                layered(List.of(List.of(inFile("phi", "2"), inFile("strict", "true"), inFile("limit", "1"))));

        LayeredConfiguration kept = read.keeping(running, Set.of(key("mode"), key("phi"), key("strict")));

        assertThat(asFlags(kept.settings())).containsExactly("--limit=1", "--phi=1", "--mode=slow");
    }

    @Test
    void convertsTheValidSettingsToTheJsonFormOfTheirTable() {
        LayeredConfiguration configuration = layered(List.of(List.of(
                inFile("seed", "a:1, b:2"),
                inFile("interval", "2s"),
                inFile("type", "a=true", "b=maybe"),
                inFile("phi", "0"))));

        assertThat(configuration.valueErrors()).hasSize(2);
        assertThat(configuration.invalidKeys()).containsExactlyInAnyOrder(key("type"), key("phi"));
        assertThat(configuration.validPart().toJson(SampleKeys.TABLE).encode())
                .isEqualTo("{\"seeds\":[\"a:1\",\"b:2\"],\"type\":{\"a\":true},\"intervalMillis\":2000}");
    }

    private static LayeredConfiguration layered(List<List<RawSetting>> layers) {
        return LayeredConfiguration.layered(KEYS, layers);
    }

    private static RawSetting inFile(String name, String... values) {
        return new RawSetting(key(name), List.of(values), SettingOrigin.inFile("f.yaml", 1));
    }

    private static RawSetting inEnvironment(String name, String... values) {
        return new RawSetting(
                key(name),
                List.of(values),
                new SettingOrigin(SettingOrigin.Kind.ENVIRONMENT, key(name).variable()));
    }

    private static RawSetting option(String name, String... values) {
        return new RawSetting(key(name), List.of(values), new SettingOrigin(SettingOrigin.Kind.OPTION, "--" + name));
    }

    private static ConfigKey key(String name) {
        return KEYS.find(name).orElseThrow();
    }
}
