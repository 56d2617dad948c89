/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.config.DeferredChangePolicy;
import io.gossip.cli.config.ValidatedNodeConfig;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.LayeredConfiguration;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.source.SettingOrigin;
import io.gossip.testkit.Waiting;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.option.Settings;
import io.gossip.web.GossipServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks against a running member that each key is live exactly if its row says so. */
@Timeout(600)
final class DeferredChangePolicyIT {
    private static final Map<String, String> BASE = Map.of("listen-addr", "127.0.0.1:0", "node-id", "first");
    private static final String SIGNER = "bc44cbbd6d2e5db0db5d7b7852e7deb8338c208e345489cb88394ac4bb7a91d5";
    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    @TempDir
    Path directory = Path.of("unset");

    @Test
    void aKeyIsLiveExactlyIfARunningMemberAppliesItsChange() throws Exception {
        Map<String, String> changes = changes();
        TreeSet<String> untried = new TreeSet<>();
        Settings.OF_PROGRAM.all().forEach(key -> untried.add(key.name()));
        untried.removeAll(changes.keySet());
        // The verticles never see data-dir, and the TLS keys are live only if TLS is on before and after.
        assertThat(untried).containsExactly("data-dir", "tls-cert", "tls-key");

        Map<String, String> before = new LinkedHashMap<>(BASE);
        before.put("secret-file", file("secrets", SECRET));
        before.put("trusted-signer", SIGNER);
        InProcessMemberRunner process = new InProcessMemberRunner();
        try {
            GossipServer server = Waiting.result(process.start(settings(before).member()));
            Map<String, Boolean> taken = new LinkedHashMap<>();
            Map<String, Boolean> declared = new LinkedHashMap<>();
            for (Map.Entry<String, String> change : changes.entrySet()) {
                Map<String, String> next = new LinkedHashMap<>(before);
                next.put(change.getKey(), change.getValue());
                Reconfiguration changed = Waiting.result(
                        server.reconfigure(settings(next).member().server()));
                taken.put(change.getKey(), changed.needRestart().isEmpty());
                declared.put(change.getKey(), key(change.getKey()).option().isLive());
            }
            assertThat(declared).isEqualTo(taken);
        } finally {
            Waiting.result(process.stop());
        }
    }

    @Test
    void defersEnablingTlsAndAServiceOfANewType() {
        LayeredConfiguration plain = configuration(BASE);
        LayeredConfiguration secure = configuration(Map.of("tls-cert", "a", "tls-key", "b"));
        LayeredConfiguration renewed = configuration(Map.of("tls-cert", "c", "tls-key", "d"));
        LayeredConfiguration extended =
                configuration(Map.of("service-type", "indexer=true", "service", "indexer", "fanout", "4"));

        assertThat(DeferredChangePolicy.deferredKeys(plain, secure)).contains(key("tls-cert"), key("tls-key"));
        assertThat(DeferredChangePolicy.deferredKeys(secure, renewed)).isEmpty();
        assertThat(DeferredChangePolicy.deferredKeys(configuration(Map.of()), extended))
                .containsExactlyInAnyOrder(key("service-type"), key("service"));
    }

    /**
     * Otherwise a member that is about to turn encryption off would reject the others' unencrypted datagrams until its
     * restart.
     */
    @Test
    void defersThePlaintextPolicyTogetherWithTheSecretFile() {
        LayeredConfiguration open = configuration(BASE);
        LayeredConfiguration leaving = configuration(Map.of("secret-file", "a", "plain", "send"));
        LayeredConfiguration encrypting = configuration(Map.of("secret-file", "a", "plain", "accept"));

        assertThat(DeferredChangePolicy.deferredKeys(leaving, open)).contains(key("secret-file"), key("plain"));
        assertThat(DeferredChangePolicy.deferredKeys(open, leaving)).contains(key("secret-file"), key("plain"));
        assertThat(DeferredChangePolicy.deferredKeys(leaving, encrypting)).isEmpty();
    }

    @Test
    void theFirstAndTheLastSignerWaitForARestart() {
        LayeredConfiguration checking = configuration(Map.of("trusted-signer", SIGNER));
        assertThat(DeferredChangePolicy.deferredKeys(checking, configuration(Map.of())))
                .containsExactly(key("trusted-signer"));
        assertThat(DeferredChangePolicy.deferredKeys(configuration(Map.of()), checking))
                .containsExactly(key("trusted-signer"));
    }

    private Map<String, String> changes() throws IOException {
        String tokens = file("tokens", "0123456789abcdef");
        Map<String, String> changes = new LinkedHashMap<>();
        changes.put("listen-addr", "127.0.0.1:1");
        changes.put("gossip-addr", "127.0.0.1:1");
        changes.put("advertise-addr", "127.0.0.1:1");
        changes.put("node-id", "other");
        changes.put("generation", "7");
        changes.put("cluster-id", "other");
        changes.put("zone", "eu-west-1a");
        changes.put("secret-file", file("others", SECRET));
        changes.put("plain", "accept");
        changes.put("identity-key", file("identity", SECRET + SECRET));
        changes.put("trusted-signer", SIGNER + "@one");
        changes.put("signature-form", "compatible");
        changes.put("seed", "127.0.0.1:9");
        changes.put("gossip-interval", "2s");
        changes.put("interval-ms", "500");
        changes.put("protocol", "v1");
        changes.put("profile", "jvm");
        changes.put("service", "load_balancer");
        changes.put("shard", "0");
        changes.put("service-host", "db_1.shop:9042");
        changes.put("service-type", "indexer=true");
        changes.put("offer", "reports=tcp://:1");
        changes.put("set", "a=1");
        changes.put("ready-timeout", "3s");
        changes.put("log", "debug");
        changes.put("http-advertise-addr", "127.0.0.1:2");
        changes.put("read-token-file", tokens);
        changes.put("write-token-file", tokens);
        changes.put("health-needs-token", "true");
        changes.put("set-kv-by-post-only", "true");
        changes.put("allowed-host", "gossip.example");
        changes.put("cors-origin", "https://ui.example");
        changes.put("max-connections", "9");
        changes.put("compare-members", "false");
        changes.put("max-event-streams", "9");
        changes.put("max-held-answers", "9");
        changes.put("event-log-bytes", "1MiB");
        changes.put("detector", "reference");
        changes.put("phi-threshold", "9");
        changes.put("sampling-window", "10");
        changes.put("max-interval", "11s");
        changes.put("initial-interval", "4s");
        changes.put("dead-node-grace-period", "1h");
        changes.put("tombstone-grace-period", "1h");
        changes.put("fanout", "4");
        changes.put("max-members", "100");
        changes.put("max-entry-bytes", "1000");
        changes.put("max-stream-bytes", "1MiB");
        changes.put("max-state-bytes", "2MiB");
        changes.put("max-map-bytes", "3MiB");
        changes.put("reply-limit", "1");
        changes.put("dead-node-memory", "7");
        changes.put("max-datagram", "1232");
        changes.put("receive-buffer", "2MiB");
        changes.put("plain-socket", "true");
        changes.put("solicited-answers-only", "true");
        changes.put("seed-refresh", "5s");
        changes.put("push-pause", "50ms");
        changes.put("life-line", "false");
        changes.put("silence-timeout", "9s");
        changes.put("pause-timeout", "9s");
        changes.put("peer-port", "7281");
        return changes;
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    private static ValidatedNodeConfig settings(Map<String, String> values) {
        return ValidatedNodeConfig.of(configuration(values));
    }

    private static LayeredConfiguration configuration(Map<String, String> values) {
        List<RawSetting> settings = new ArrayList<>();
        values.forEach((name, value) ->
                settings.add(new RawSetting(key(name), List.of(value), SettingOrigin.inFile("gossip.yaml", 1))));
        return LayeredConfiguration.layered(Settings.OF_PROGRAM, List.of(settings));
    }

    private static ConfigKey key(String name) {
        return Settings.OF_PROGRAM.find(name).orElseThrow();
    }
}
