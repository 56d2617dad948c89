/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.config.internal.option.ConfigKeyMetadata.Scope;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.option.ApplicationSettings;
import io.gossip.transport.internal.option.IgnoredSettings;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.option.RemovedOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an application is told about a setting that no longer exists. */
class RemovedKeysTest {
    private final Map<String, String> variables = new HashMap<>();
    private final Properties properties = new Properties();
    private final ProcessSettings process = new ProcessSettings(variables, () -> properties);

    @ParameterizedTest
    @CsvSource({
        "GOSSIP_DEFAULTS,      0.7,   Remove it",
        "gossip.defaults,      0.7,   Remove it",
        "GOSSIP_HOLD_ISOLATED, false, start-hold=off",
        "gossip.hold-isolated, false, start-hold=off",
        "GOSSIP_LIFE_LINE_PORT, '',   peer-port"
    })
    void aVariableOrPropertyWithoutEffectCausesOneWarning(String name, String value, String advice) {
        set(name, value);
        GossipNodeOptions options = ofProcess().setLifeLine(false); // an equal value must not hide the warning

        assertThat(warnings(options)).singleElement().asString().contains(name, "no longer exists", advice);
        assertThat(warnings(options)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GOSSIP_LIFE_LINE_PORT", "gossip.life-line-port"})
    void theFormerNameOfThePeerPortFailsOnlyAMemberThatWouldHaveUsedIt(String name) {
        set(name, "7281");

        assertThatIllegalArgumentException().isThrownBy(this::ofProcess).withMessageContainingAll(name, "peer-port");
        assertThat(warnings(new GossipNodeOptions())).singleElement().asString().contains(name, "peer-port");
    }

    @Test
    void aServiceLinkIsNoSetting() {
        set("GOSSIP_LIFE_LINE_PORT", "tcp://10.96.0.8:7281");

        assertThat(warnings(ofProcess())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"defaults=0.7, Remove it", "hold-isolated=false, start-hold=off", "life-line-port=7281, peer-port"})
    void aKeyInAFileIsAnError(String line, String advice, @TempDir Path directory) throws IOException {
        set(
                "GOSSIP_CONFIG",
                Files.writeString(directory.resolve("a.properties"), line).toString());

        assertThatIllegalArgumentException()
                .isThrownBy(this::ofProcess)
                .withMessageContainingAll("a.properties:1", "no longer exists", advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"lifeLinePort\":7281}", "{\"lifeLinePort\":\"7281\",\"peerPort\":null}"})
    void jsonThatChoosesThePeerPortByItsFormerNameIsRejected(String json) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new GossipNodeOptions(new JsonObject(json)))
                .withMessageContainingAll("lifeLinePort", "peer-port", "peerPort");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"defaults":"0.7"}                | 0 | Remove it
            {"holdIsolated":false}            | 0 | start-hold=off
            {"lifeLinePort":0}                | 0 | peerPort
            {"lifeLinePort":null}             | 0 | peerPort
            {"lifeLinePort":8,"peerPort":7}   | 7 | peerPort
            """)
    void aJsonOptionWithoutEffectCausesAWarning(String text, int peerPort, String advice) {
        JsonObject json = new JsonObject(text);
        List<String> warnings = new ArrayList<>();
        RemovedOptions.without(json, warnings::add);

        assertThat(warnings).singleElement().asString().contains("no longer exists", advice);
        assertThat(new GossipNodeOptions(json).getPeerPort()).isEqualTo(peerPort);
        assertThat(json).isEqualTo(new JsonObject(text));
    }

    /** The file is what {@code toJson()} of 0.10.0 returned for the options below, with all three removed ones set. Never change it. */
    @Test
    void readsTheJsonThatAReleaseWrote() throws IOException {
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/released/0.10.0/options.json"))) {
            JsonObject json = new JsonObject(new String(in.readAllBytes(), UTF_8));
            GossipNodeOptions options = new GossipNodeOptions(json);

            assertThat(json.fieldNames()).contains("defaults", "holdIsolated", "lifeLinePort");
            assertThat(options)
                    .isEqualTo(new GossipNodeOptions().setClusterId("shop").setPeerPort(7281));
            assertThat(options.values.isSet(NodeOptionTable.INITIAL_INTERVAL)).isFalse();
        }
    }

    private void set(String name, String value) {
        if (name.startsWith("GOSSIP_")) {
            variables.put(name, value);
        } else {
            properties.setProperty(name, value);
        }
    }

    private GossipNodeOptions ofProcess() {
        return new GossipNodeOptions(ApplicationSettings.of(process).node());
    }

    private List<String> warnings(GossipNodeOptions options) {
        return new IgnoredSettings(NodeOptionTable.OPTIONS, NodeSettings.of(options), Scope.CLUSTER_MANAGER, process)
                .warnings();
    }
}
