/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.eventbus.ServiceInfo;
import io.gossip.transport.HostPort;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The service types that the local member may offer. Lookups find other members' services whatever their type.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class ServiceTypes {
    /**
     * The built-in types: {@code searcher}, {@code data_processor}, {@code storage} and {@code analytics}, which are
     * sharded, and {@code api_gateway} and {@code load_balancer}, which are not.
     */
    public static final ServiceTypes KNOWN = new ServiceTypes(Map.of(
            "searcher", true,
            "data_processor", true,
            "storage", true,
            "analytics", true,
            "api_gateway", false,
            "load_balancer", false));

    private final Map<String, Boolean> shardedByName;

    private ServiceTypes(Map<String, Boolean> shardedByName) {
        this.shardedByName = Collections.unmodifiableMap(new TreeMap<>(shardedByName));
    }

    /**
     * Returns these types together with additional ones, which replace existing types of the same name.
     *
     * @param additional maps each type name to whether the type is sharded
     * @throws IllegalArgumentException if a name is blank
     */
    public ServiceTypes with(Map<String, Boolean> additional) {
        Map<String, Boolean> all = new TreeMap<>(shardedByName);
        additional.forEach((name, sharded) -> {
            if (name.isBlank()) {
                throw new IllegalArgumentException("a name in service-type (serviceTypes) must not be blank");
            }
            all.put(name, sharded);
        });
        return new ServiceTypes(all);
    }

    /** {@return the type names, sorted} */
    public Set<String> names() {
        return shardedByName.keySet();
    }

    /** {@return whether the type is one of {@link #names()}} */
    public boolean isKnown(String type) {
        return shardedByName.containsKey(type);
    }

    /**
     * Validates and creates a service of one of these types.
     *
     * @param type one of {@link #names()}
     * @param shard 0 or greater; must be 0 for a type that is not sharded
     * @param host the address as {@code host:port}, with a host name or an IP address
     * @throws IllegalArgumentException if the type is unknown, or the shard or host is invalid
     */
    public ServiceInfo service(String type, long shard, String host) {
        Boolean sharded = shardedByName.get(type);
        if (sharded == null) {
            throw new IllegalArgumentException(
                    "Unknown service type '" + type + "', allowed: " + String.join(", ", names())
                            + "; to allow another type, declare it in service-type (serviceTypes)");
        }
        if (shard < 0) {
            throw new IllegalArgumentException("Invalid shard " + shard + ", allowed: 0 and above");
        }
        if (!sharded && shard != 0) {
            throw new IllegalArgumentException(
                    "Invalid shard " + shard + ": the service type " + type + " is not sharded, so use shard 0");
        }
        return new ServiceInfo(type, sharded, shard, checkedHost(host));
    }

    private static String checkedHost(String host) {
        try {
            return HostPort.parse("host", host).toString();
        } catch (IllegalArgumentException notAnAddress) {
            throw new IllegalArgumentException(
                    "Invalid host format '" + host + "', expected host:port such as 127.0.0.1:8080", notAnAddress);
        }
    }
}
