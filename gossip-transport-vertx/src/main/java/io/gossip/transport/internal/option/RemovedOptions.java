/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import io.gossip.config.internal.key.RemovedKey;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds {@linkplain RemovedKey removed keys} in the JSON of a node's options, which an application may have stored. */
public final class RemovedOptions {
    private RemovedOptions() {}

    /**
     * Returns a shallow copy without the removed options.
     *
     * @param warnings is told of each
     * @throws IllegalArgumentException if one of them chooses the peer port
     */
    public static JsonObject without(JsonObject json, Consumer<String> warnings) {
        JsonObject rest = new JsonObject(new LinkedHashMap<>(json.getMap()));
        boolean hasPeerPort = json.getValue(NodeOptionTable.PEER_PORT.name()) != null;
        for (String name : json.fieldNames()) {
            RemovedKey.named(name).ifPresent(removed -> {
                if (removed.changesPort() && !hasPeerPort && !isAnyPort(json.getValue(name))) {
                    throw new IllegalArgumentException(name + ": " + removed.explanation());
                }
                warnings.accept("Ignoring option " + name + ", because " + removed.explanation());
                rest.remove(name);
            });
        }
        return rest;
    }

    private static boolean isAnyPort(@Nullable Object port) {
        return port == null || (port instanceof Number number && number.doubleValue() == 0);
    }
}
