/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.web.internal.option.WebOptionTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Set;

/** Gives a web verticle that was created without options the settings of the process, which its deployment configuration overrides. */
final class DeploymentConfig {
    private static final String SECURITY = WebOptionTable.SECURITY.name();

    private DeploymentConfig() {}

    /**
     * Returns the options on the caller's context.
     *
     * @throws IllegalArgumentException if the configuration is invalid. An invalid setting fails the future
     */
    static Future<GossipWebOptions> options(Vertx vertx, JsonObject config) {
        GossipWebOptions configured = new GossipWebOptions(config);
        Set<String> allFields = new GossipWebOptions().toJson().fieldNames();
        if (configured.settings != null || config.fieldNames().containsAll(allFields)) {
            return Future.succeededFuture(configured);
        }
        ProcessSettings process = Environment.of(vertx).settings();
        return Workers.IO.call(vertx, () -> overridden(HttpSettings.read(process), config)); // may read a file
    }

    /** Merges the security options too, so that a configuration with one of them keeps TLS and the tokens. */
    private static GossipWebOptions overridden(GossipWebOptions options, JsonObject config) {
        JsonObject overrides = putValues(config, new JsonObject());
        JsonObject security = overrides.getJsonObject(SECURITY);
        if (security != null) {
            overrides.put(SECURITY, putValues(security, options.getSecurity().toJson()));
        }
        options.values().read(overrides);
        return options;
    }

    /** A null field sets nothing. */
    private static JsonObject putValues(JsonObject source, JsonObject target) {
        source.stream()
                .filter(field -> field.getValue() != null)
                .forEach(field -> target.put(field.getKey(), field.getValue()));
        return target;
    }
}
