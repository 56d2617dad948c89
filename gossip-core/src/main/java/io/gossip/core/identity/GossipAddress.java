/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.identity;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The IP address and UDP port at which a member gossips.
 *
 * <p>The address is kept as the raw bytes of the wire format, because an IPv4-mapped IPv6 address differs from the IPv4
 * address that it maps, and {@code InetAddress} loses that distinction. The natural order is chitchat's: IPv4 before
 * IPv6, then the address bytes as unsigned values, then the port.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class GossipAddress implements Comparable<GossipAddress> {
    // Two longs instead of an array: addresses are compared several times per datagram, and an array would cost a cache
    // miss.
    private final long high;
    private final long low;
    private final boolean isIpv6;
    private final int port;
    private final int hash;

    private GossipAddress(byte[] ip, int port) {
        ByteBuffer bytes = ByteBuffer.wrap(ip);
        this.isIpv6 = ip.length == 16;
        this.high = isIpv6 ? bytes.getLong() : 0;
        this.low = isIpv6 ? bytes.getLong() : Integer.toUnsignedLong(bytes.getInt());
        this.port = port;
        this.hash = 31 * Arrays.hashCode(ip) + port;
    }

    /**
     * Creates an address from its bytes.
     *
     * @param ip 4 bytes (IPv4) or 16 bytes (IPv6) in network order; copied
     * @param port the UDP port, 0 to 65,535
     * @throws IllegalArgumentException if {@code ip} has another length, or the port is out of range
     */
    public static GossipAddress of(byte[] ip, int port) {
        if (ip.length != 4 && ip.length != 16) {
            throw new IllegalArgumentException(
                    "an IP address must have 4 bytes (IPv4) or 16 bytes (IPv6), but has " + ip.length);
        }
        if (port < 0 || port > 0xffff) {
            throw new IllegalArgumentException("port must be between 0 and 65535, was " + port);
        }
        return new GossipAddress(ip, port);
    }

    /**
     * Parses an IP address with a port. Host names are not resolved.
     *
     * @param text an address such as {@code 127.0.0.1:10000} or {@code [::1]:10000}
     * @throws IllegalArgumentException if the text is not a literal IP address with a port
     */
    public static GossipAddress parse(String text) {
        return AddressFormat.parse(text);
    }

    /** {@return a copy of the 4 or 16 address bytes, in network order} */
    public byte[] ip() {
        ByteBuffer bytes = isIpv6
                ? ByteBuffer.allocate(16).putLong(high).putLong(low)
                : ByteBuffer.allocate(4).putInt((int) low);
        return bytes.array();
    }

    /** {@return the IP address, without a lookup} An IPv4-mapped address becomes the IPv4 address that it maps. */
    public InetAddress inetAddress() {
        try {
            return InetAddress.getByAddress(ip());
        } catch (UnknownHostException e) {
            throw new AssertionError("4 or 16 bytes are always an address", e);
        }
    }

    /** {@return the {@linkplain #inetAddress IP address} with the port} */
    public InetSocketAddress socketAddress() {
        return new InetSocketAddress(inetAddress(), port);
    }

    /** {@return the UDP port, 0 to 65,535} */
    public int port() {
        return port;
    }

    /** {@return whether this is an IPv6 address (IPv4-mapped ones included)} */
    public boolean isIpv6() {
        return isIpv6;
    }

    /** {@return whether this is {@code 0.0.0.0} or {@code ::}, which cannot be used as a destination} */
    public boolean isWildcard() {
        return high == 0 && low == 0;
    }

    /** {@return whether this is {@code ::1} or in {@code 127.0.0.0/8}, IPv4-mapped or not} */
    public boolean isLoopback() {
        return inetAddress().isLoopbackAddress();
    }

    /** {@return whether this is a multicast or broadcast address, which does not identify a single member} */
    public boolean isGroup() {
        int first = ip()[0] & 0xff;
        return isIpv6() ? first == 0xff : (first >= 224 && first < 240) || host().equals("255.255.255.255");
    }

    /** {@return the IP address as text without the port: {@code 127.0.0.1}, {@code ::1}} */
    public String host() {
        return AddressFormat.host(ip());
    }

    @Override
    public int compareTo(GossipAddress other) {
        int byFamily = Boolean.compare(isIpv6, other.isIpv6);
        if (byFamily != 0) {
            return byFamily;
        }
        int byIp = high != other.high ? Long.compareUnsigned(high, other.high) : Long.compareUnsigned(low, other.low);
        return byIp != 0 ? byIp : Integer.compare(port, other.port);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof GossipAddress that
                && port == that.port
                && low == that.low
                && high == that.high
                && isIpv6 == that.isIpv6;
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** {@return the address in the format that {@link #parse} reads, such as {@code [::1]:10000}} */
    @Override
    public String toString() {
        return isIpv6() ? "[" + host() + "]:" + port : host() + ":" + port;
    }
}
