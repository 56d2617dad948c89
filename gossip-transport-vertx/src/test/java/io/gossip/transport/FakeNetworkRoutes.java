/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.transport.internal.environment.HostRoutingTable;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A machine with a loopback and the interfaces that a test adds. */
final class FakeNetworkRoutes implements HostRoutingTable {
    private final Map<String, InetAddress> byPrefix = new LinkedHashMap<>(Map.of("127.", ip("127.0.0.1")));
    private final List<InetAddress> defaults = new ArrayList<>();

    static InetAddress ip(String text) {
        return NetUtil.createInetAddressFromIpAddressString(text);
    }

    /** Adds an interface that reaches all addresses whose text starts with the prefix. */
    FakeNetworkRoutes with(String address, String prefix) {
        byPrefix.put(prefix, ip(address));
        return this;
    }

    FakeNetworkRoutes withDefault(String address) {
        defaults.add(ip(address));
        return this;
    }

    @Override
    public Optional<InetAddress> sourceFor(InetAddress target) {
        return byPrefix.entrySet().stream()
                .filter(route -> target.getHostAddress().startsWith(route.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> defaults.stream()
                        .filter(source -> source.getClass() == target.getClass())
                        .findFirst());
    }

    @Override
    public boolean isOnLink(InetAddress target) {
        return byPrefix.keySet().stream().anyMatch(target.getHostAddress()::startsWith);
    }

    @Override
    public List<InetAddress> defaultSources() {
        return defaults;
    }

    @Override
    public List<InetAddress> localAddresses() {
        return List.copyOf(byPrefix.values());
    }
}
