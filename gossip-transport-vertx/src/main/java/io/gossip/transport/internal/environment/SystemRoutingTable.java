/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The routes of this machine. Java cannot read the routing table, but connecting a UDP socket makes the kernel choose a
 * source address, and sends nothing.
 *
 * <p><b>Threads:</b> immutable.
 */
final class SystemRoutingTable implements HostRoutingTable {
    private static final int DISCARD_PORT = 9;

    @Override
    public Optional<InetAddress> sourceFor(InetAddress target) {
        StandardProtocolFamily family =
                target instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
        try (DatagramChannel channel = DatagramChannel.open(family)) {
            channel.connect(new InetSocketAddress(target, DISCARD_PORT));
            return Optional.of(((InetSocketAddress) channel.getLocalAddress()).getAddress())
                    .filter(source -> !source.isAnyLocalAddress());
        } catch (IOException | UnsupportedOperationException noRouteOrNoIpv6) {
            return Optional.empty();
        }
    }

    @Override
    public List<InetAddress> defaultSources() {
        // Addresses that are reserved for documentation (RFC 5737, RFC 3849) usually match only the default route.
        return Stream.of("203.0.113.1", "2001:db8:ffff::1")
                .map(NetUtil::createInetAddressFromIpAddressString)
                .flatMap(target -> sourceFor(target).stream())
                .toList();
    }

    @Override
    public InetAddress lasting(InetAddress local) {
        try {
            return local instanceof Inet4Address
                    ? local
                    : TemporaryAddresses.replacement(local, Files.readAllLines(Path.of("/proc/net/if_inet6")))
                            .orElse(local);
        } catch (IOException notLinux) {
            return local;
        }
    }

    @Override
    public boolean isOnLink(InetAddress target) {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(SystemRoutingTable::isUp)
                    .flatMap(device -> device.getInterfaceAddresses().stream())
                    .anyMatch(own -> isInSubnet(target, own.getAddress(), own.getNetworkPrefixLength()));
        } catch (SocketException unknown) {
            return false;
        }
    }

    static boolean isInSubnet(InetAddress target, InetAddress own, int prefixBits) {
        byte[] one = target.getAddress();
        byte[] other = own.getAddress();
        BigInteger difference = new BigInteger(1, one).xor(new BigInteger(1, other));
        return one.length == other.length && difference.bitLength() <= one.length * Byte.SIZE - prefixBits;
    }

    @Override
    public List<InetAddress> localAddresses() {
        List<InetAddress> addresses = new ArrayList<>();
        try {
            for (NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (isUp(device)) {
                    addresses.addAll(Collections.list(device.getInetAddresses()));
                }
            }
        } catch (SocketException failure) {
            throw new UncheckedIOException(
                    "Cannot list the network interfaces: " + failure.getMessage()
                            + ". Allow the process to list them (AF_NETLINK on Linux), or set listenAddress (GOSSIP_GOSSIP_ADDR)"
                            + " to HOST:PORT with a network address of this machine",
                    failure);
        }
        return addresses;
    }

    private static boolean isUp(NetworkInterface device) {
        try {
            return device.isUp();
        } catch (SocketException removedMeanwhile) { // as happens all the time on a container host
            return false;
        }
    }
}
