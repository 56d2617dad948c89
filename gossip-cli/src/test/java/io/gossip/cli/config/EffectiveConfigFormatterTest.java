/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.source.LayeredConfiguration;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.source.SettingOrigin;
import io.gossip.transport.internal.option.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EffectiveConfigFormatterTest {
    @Test
    void showsAComputedDefault() {
        ConfigKeyCatalog keys = Settings.OF_PROGRAM;
        LayeredConfiguration configuration = LayeredConfiguration.layered(keys, List.of());

        assertThat(EffectiveConfigFormatter.lines(configuration))
                .anyMatch(line -> line.matches("pause-timeout +16s +default"));
        assertThat(EffectiveConfigFormatter.json(configuration).toString())
                .contains("\"pause-timeout\",\"value\":\"16s\"");
    }

    @Test
    void showsEveryKeyWithItsOrigin() {
        ConfigKeyCatalog keys = Settings.OF_PROGRAM;
        RawSetting seeds = new RawSetting(
                keys.find("seed").orElseThrow(), List.of("a:1", "b:2"), SettingOrigin.inFile("f.yaml", 1));
        RawSetting interval =
                RawSetting.ofArguments(keys.find("interval-ms").orElseThrow(), List.of("5"), "--interval-ms");
        LayeredConfiguration configuration =
                LayeredConfiguration.layered(keys, List.of(List.of(seeds), List.of(interval)));

        assertThat(EffectiveConfigFormatter.lines(configuration))
                .hasSameSizeAs(keys.all())
                .anyMatch(line -> line.matches("seed +a:1, b:2 +f\\.yaml:1"))
                .anyMatch(line -> line.matches("gossip-interval +see interval-ms +default"))
                .anyMatch(line -> line.matches("phi-threshold +8\\.0 +default"));
        assertThat(EffectiveConfigFormatter.json(configuration).at("/settings/3"))
                .hasToString(
                        "{\"key\":\"seed\",\"value\":[\"a:1\",\"b:2\"],\"source\":\"file\",\"where\":\"f.yaml:1\"}");
    }
}
