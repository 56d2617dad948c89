/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.startup;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The rule by which a port that nobody has set gives way to another, so that copies of an application can share a host. */
public final class SparePorts {
    /** The number of copies that fit on a host. */
    private static final int COPIES = 10;

    private static final int PORTS = 0x1_0000;

    /** People choose ports that are adjacent, or a round number apart. From the usual ones, this also stays below the ephemeral ports. */
    private static final int SEED_PORT_DISTANCE = 12_300;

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

    /**
     * {@return the ports to which a seed's port gives way, in order} They are far from it, because its neighbours may be the seed ports of
     * other clusters. They are fixed, so that a firewall can allow them, and a restart at the same address shows that a member has ended.
     * There is one for every copy, because the seed's port passes to a second socket of another copy while the first one restarts.
     */
    public static IntStream forSeedPort(int port) {
        int above = port + SEED_PORT_DISTANCE;
        return from(above + COPIES <= PORTS ? above : port - SEED_PORT_DISTANCE);
    }

    /** {@return the key of a setting with which no port gives way} The argument is the JSON form of a node's options. */
    public static Optional<String> forbiddenBy(JsonObject node) {
        return IDENTIFYING.stream()
                .filter(option -> node.getValue(option.getKey()) != null)
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
