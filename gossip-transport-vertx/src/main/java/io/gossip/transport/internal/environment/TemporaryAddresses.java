/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces a temporary IPv6 address (RFC 8981). The kernel prefers one as the source of new connections, but removes it
 * after some days. Java does not expose the flags of an address, so they come from Linux's {@code /proc/net/if_inet6}.
 */
final class TemporaryAddresses {
    /** The address, the interface's index, the prefix length, the scope, the flags and the interface's name. */
    private static final Pattern ROW = Pattern.compile("(\\p{XDigit}{32}) (\\S+) \\S+ \\S+ (\\p{XDigit}{1,7}) .*");

    private static final int PREFIX_DIGITS = 16;
    private static final int TEMPORARY = 0x01;

    /** Temporary, duplicate, deprecated or tentative. */
    private static final int UNFIT = TEMPORARY | 0x08 | 0x20 | 0x40;

    private record Row(String address, String device, int flags) {
        boolean isInNetworkOf(Row other) {
            return device.equals(other.device) && address.regionMatches(0, other.address, 0, PREFIX_DIGITS);
        }
    }

    private TemporaryAddresses() {}

    /** {@return a lasting address in the same network, or empty if the address is not temporary or there is none} */
    static Optional<InetAddress> replacement(InetAddress address, List<String> table) {
        List<Row> rows = table.stream()
                .map(ROW::matcher)
                .filter(Matcher::matches)
                .map(row -> new Row(row.group(1), row.group(2), Integer.parseInt(row.group(3), 16)))
                .toList();
        String digits = HexFormat.of().formatHex(address.getAddress());
        return rows.stream()
                .filter(row -> row.address().equals(digits) && (row.flags() & TEMPORARY) != 0)
                .flatMap(temporary ->
                        rows.stream().filter(row -> row.isInNetworkOf(temporary) && (row.flags() & UNFIT) == 0))
                .findFirst()
                .map(row -> parse(row.address()));
    }

    private static InetAddress parse(String digits) {
        try {
            return InetAddress.getByAddress(HexFormat.of().parseHex(digits));
        } catch (UnknownHostException wrongLength) {
            throw new AssertionError(wrongLength);
        }
    }
}
