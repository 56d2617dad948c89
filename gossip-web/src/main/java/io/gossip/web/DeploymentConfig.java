/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.node.ClusteredVertxMarker;
import io.gossip.transport.internal.option.ApplicationSettings;
import io.gossip.transport.internal.option.DeploymentSettings;
import io.gossip.web.internal.option.WebOptionTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives a web verticle the settings of the process, which its deployment configuration overrides. */
final class DeploymentConfig {
    private static final String SECURITY = WebOptionTable.SECURITY.name();

    private DeploymentConfig() {}

    /**
     * Returns the options for a configuration with the object {@code gossip}. Blocks.
     *
     * @param given the options from code, if any. Those of this process take the settings unless a setter has changed the option
     * @throws IllegalArgumentException if a setting is invalid
     */
    static GossipWebOptions options(Vertx vertx, DeploymentSettings deployment, @Nullable GossipWebOptions given) {
        if (given != null && given.settings == null) {
            return given;
        }
        ApplicationSettings ofProcess =
                ApplicationSettings.of(Environment.of(vertx).settings());
        if (given == null) {
            return read(vertx, deployment, ofProcess);
        }
        GossipWebOptions before = HttpSettings.read(ofProcess);
        if (!Objects.equals(before.settings, given.settings)) {
            return given; // the JSON form from another process
        }
        GossipWebOptions after = read(vertx, deployment, ofProcess);
        WebSecurityOptions security = new WebSecurityOptions(given.getSecurity());
        security.values()
                .rebase(before.getSecurity().values(), after.getSecurity().values());
        GossipWebOptions options = new GossipWebOptions(given);
        options.values().rebase(before.values(), after.values());
        options.settings = after.settings;
        return options.setSecurity(security);
    }

    private static GossipWebOptions read(Vertx vertx, DeploymentSettings deployment, ApplicationSettings ofProcess) {
        GossipWebOptions options = HttpSettings.read(deployment.applyTo(ofProcess));
        ClusteredVertxMarker.node(vertx, GossipNode.class).ifPresent(node -> deployment.requireSameAs(node.options()));
        return options;
    }

    /**
     * Returns the options for a configuration without that object, on the caller's context.
     *
     * @throws IllegalArgumentException if the configuration is invalid. An invalid setting fails the future
     */
    static Future<GossipWebOptions> options(Vertx vertx, JsonObject config) {
        GossipWebOptions configured = DeploymentSettings.withoutObject(() -> new GossipWebOptions(config));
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
