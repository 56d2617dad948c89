/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.startup;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The rule by which a port that nobody has set gives way to a later one, so that copies of an application can share a host. */
public final class SparePorts {
    /** The number of copies that fit on a host. */
    private static final int COPIES = 10;

    private static final int PORTS = 0x1_0000;

    /** The options that identify one member, with their keys. Only a port in use stops a copy from replacing that member. */
    private static final List<Map.Entry<String, String>> IDENTIFYING = List.of(
            Map.entry("nodeId", "node-id"),
            Map.entry("identityKey", "identity-key"),
            Map.entry("advertiseAddress", "advertise-addr"),
            Map.entry("consistentDataDir", "consistent-data-dir"));

    private SparePorts() {}

    /** {@return the port and those to which it gives way, in order} */
    public static IntStream from(int port) {
        return IntStream.range(port, Math.min(port + COPIES, PORTS));
    }

    /** {@return the key of a setting with which no port gives way} The argument is the JSON form of a node's options. */
    public static Optional<String> forbiddenBy(JsonObject node) {
        return IDENTIFYING.stream()
                .filter(option -> node.getValue(option.getKey()) != null)
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
