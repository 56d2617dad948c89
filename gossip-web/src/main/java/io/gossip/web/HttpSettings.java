/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.internal.settings.HttpOptionTable.LISTEN_ADDRESS;
import static io.gossip.web.internal.settings.HttpOptionTable.TLS_CERTIFICATE;
import static io.gossip.web.internal.settings.HttpOptionTable.TLS_KEY;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.value.OptionValueStore;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.NodeOptionTable;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.startup.EmbeddedNodeConfigReader;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionTable;
import io.gossip.web.internal.settings.HttpOptionTable;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The settings of a process from which {@link GossipWebOptions#ofProcess} makes options, with their sources. Immutable. */
record HttpSettings(List<RawSetting> settings) {
    /** Blocks if a settings file is named. */
    static HttpSettings read(ProcessSettings process) {
        List<RawSetting> settings = new EmbeddedNodeConfigReader(
                        NodeOptionTable.OPTIONS,
                        HttpOptionTable.OPTIONS,
                        WebOptionTable.OPTIONS,
                        WebOptionTable.SECURITY_OPTIONS)
                .settings(process.properties(), process.variables());
        settings.stream()
                .filter(setting -> !setting.key().table().equals(NodeOptionTable.OPTIONS))
                .forEach(setting -> process.settle(setting.origin().name(setting.key())));
        return new HttpSettings(settings);
    }

    GossipWebOptions options() {
        OptionValueStore http = values();
        JsonObject web = HttpOptionTable.webJson(
                json(WebOptionTable.OPTIONS), json(WebOptionTable.SECURITY_OPTIONS), http, address());
        GossipWebOptions options = new GossipWebOptions(web)
                .setGossipIntervalMillis(
                        new GossipNodeOptions(json(NodeOptionTable.OPTIONS)).getGossipIntervalMillis());
        String certificate = http.find(TLS_CERTIFICATE);
        String key = http.find(TLS_KEY);
        if (certificate != null && key != null) {
            options.getSecurity().setTls(certificate, key);
        } else if (certificate != null || key != null) {
            throw new IllegalArgumentException(
                    source(key == null ? TLS_CERTIFICATE : TLS_KEY) + ": set both tls-cert and tls-key, or neither");
        }
        options.settings = this;
        return options;
    }

    HostPort address() {
        return HostPort.parse("listen-addr", values().get(LISTEN_ADDRESS));
    }

    /** Returns the values of {@link HttpOptionTable}. */
    OptionValueStore values() {
        OptionValueStore values = new OptionValueStore(HttpOptionTable.OPTIONS);
        values.read(json(HttpOptionTable.OPTIONS));
        return values;
    }

    /** Returns the property, variable or line that sets a row of {@link HttpOptionTable}, or else the names by which to set it. */
    String source(Option<?> option) {
        ConfigKey key = ConfigKey.of(HttpOptionTable.OPTIONS, option).orElseThrow();
        return settings.stream()
                .filter(setting -> setting.key().name().equals(key.name()))
                .map(setting -> setting.origin().name(key))
                .findFirst()
                .orElse(key.name() + " (" + key.variable() + ")");
    }

    private JsonObject json(OptionTable table) {
        return RawSetting.jsonOf(settings, table);
    }
}
