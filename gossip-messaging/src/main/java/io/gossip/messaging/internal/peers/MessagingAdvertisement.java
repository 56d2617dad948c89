/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import io.gossip.transport.HostPort;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The messaging settings that a member publishes under the key {@value #KEY}.
 *
 * <p>The value is JSON: {@code {"address":"host:port","run":number,"proxy":bool,"proxies":["host:port"…],
 * "maxPayload":bytes}}. Only {@code address} is required, and unknown fields are ignored. These settings are not part
 * of the hello, because members that communicate through a proxy never exchange one.
 *
 * @param address the address at which the member accepts connections
 * @param run the id that distinguishes this messaging session from earlier ones; 0 for a proxy
 * @param isProxy whether the member is a proxy
 * @param proxies the proxies through which it is reached; empty for direct connections
 * @param maxPayloadBytes the largest payload that it accepts or forwards; {@link #UNLIMITED} if it advertises none
 */
public record MessagingAdvertisement(
        HostPort address, long run, boolean isProxy, List<HostPort> proxies, int maxPayloadBytes) {
    /** The reserved key. */
    public static final String KEY = "gossip:messages";

    /** The maximum payload size of a member that advertises no limit. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** Further proxies are ignored, so that a peer cannot make others open arbitrarily many connections. */
    private static final int MAX_PROXIES = 8;

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    /**
     * Returns the address to advertise.
     *
     * @param configured the configured address
     * @param port the bound port, which replaces a configured port of 0
     * @throws IllegalArgumentException if the host is a wildcard
     */
    public static HostPort address(HostPort configured, int port) {
        if (WILDCARDS.contains(configured.host())) {
            throw new IllegalArgumentException("Cannot advertise the wildcard address '" + configured
                    + "': set advertiseAddress to HOST:PORT with an address of this host");
        }
        return configured.port() == 0 ? new HostPort(configured.host(), port) : configured;
    }

    /** Returns the JSON text that is stored under the key. */
    public String toText() {
        JsonObject json = new JsonObject().put("address", address.toString());
        if (run != 0) {
            json.put("run", run);
        }
        if (isProxy) {
            json.put("proxy", true);
        }
        if (!proxies.isEmpty()) {
            json.put(
                    "proxies",
                    new JsonArray(proxies.stream().map(HostPort::toString).toList()));
        }
        return json.put("maxPayload", maxPayloadBytes).encode();
    }

    /** Parses untrusted text from another member. Returns empty if it is not a valid advertisement. */
    public static Optional<MessagingAdvertisement> parse(String text) {
        try {
            return Json.decodeValue(text) instanceof JsonObject json ? Optional.of(read(json)) : Optional.empty();
        } catch (DecodeException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static MessagingAdvertisement read(JsonObject json) {
        HostPort address = connectable(json.getValue("address"));
        long run = valueOr(json, "run", Number.class, 0).longValue();
        boolean isProxy = valueOr(json, "proxy", Boolean.class, false);
        List<HostPort> proxies = valueOr(json, "proxies", JsonArray.class, new JsonArray()).stream()
                .limit(MAX_PROXIES)
                .map(MessagingAdvertisement::connectable)
                .distinct()
                .toList();
        long limit = valueOr(json, "maxPayload", Number.class, UNLIMITED).longValue();
        int maxPayloadBytes = Math.clamp(limit, 0, UNLIMITED);
        return new MessagingAdvertisement(address, run, isProxy, proxies, maxPayloadBytes);
    }

    private static HostPort connectable(Object text) {
        if (text instanceof String name) {
            HostPort address = HostPort.parse("address", name);
            if (address.port() != 0 && !WILDCARDS.contains(address.host())) {
                return address;
            }
        }
        throw new IllegalArgumentException("A peer advertises an address that cannot be connected to: " + text);
    }

    private static <T> T valueOr(JsonObject json, String name, Class<T> type, T otherwise) {
        Object value = json.getValue(name);
        if (value == null) {
            return otherwise;
        }
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "A peer advertises '" + name + "' with a value of the wrong type: " + value);
        }
        return type.cast(value);
    }
}
