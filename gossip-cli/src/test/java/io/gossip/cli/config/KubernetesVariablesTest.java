/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.config.internal.source.EnvironmentVariableSettings;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.transport.internal.option.Settings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The variables of a Kubernetes Service named {@code gossip}, read with the program's real keys. */
class KubernetesVariablesTest {
    @Test
    void ignoresTheAddressOfTheService() {
        assertThat(values("10.96.0.7")).isEmpty();
        assertThat(values("fd00:10:96::7")).isEmpty();
    }

    @Test
    void stillReadsTheServiceHostSetting() {
        assertThat(values("10.0.0.7:8080")).containsExactly(List.of("10.0.0.7:8080"));
    }

    private static List<List<String>> values(String serviceHost) {
        Map<String, String> variables = Map.of("GOSSIP_SERVICE_HOST", serviceHost, "GOSSIP_SERVICE_PORT", "7280");
        return EnvironmentVariableSettings.read(variables, Settings.OF_PROGRAM, Set.of()).settings().stream()
                .map(RawSetting::values)
                .toList();
    }
}
