/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Decides whether a failed lookup shows that the name has no address, or only that DNS is down.
 *
 * <p>The JDK's exception cannot tell. Its text comes from the last source in {@code nsswitch.conf}, so with {@code files dns myhostname},
 * an outage reads like an unknown name. The {@link NameServers} must therefore confirm it. The text alone decides only where there are none to ask:
 * on Windows, on a machine without a network, and for the names of multicast DNS.
 */
final class LookupFailure {
    private static final Pattern MULTICAST_NAME = Pattern.compile("(?i)[^.]+\\.local\\.?");

    /** The texts of {@code EAI_NONAME} and {@code EAI_NODATA}. A translation counts as no answer, which errs toward waiting. */
    private static final List<String> ANSWERS = List.of(
            "Name or service not known", // glibc
            "No address associated with hostname",
            "Name does not resolve", // musl, FreeBSD
            "Name has no usable address",
            "nodename nor servname provided", // macOS
            "No such host is known", // Windows
            "no data of the requested type");

    /** The texts of {@code EAI_AGAIN} in glibc and musl. The source that is down may be another than DNS, such as LDAP. */
    private static final List<String> OUTAGES = List.of("Temporary failure in name resolution", "Try again");

    private LookupFailure() {}

    /** {@return a {@link NoSuchHostException} if the name has no address, and otherwise a plain failure} Blocks. */
    static UnknownHostException of(String host, UnknownHostException failure, NameServers servers, boolean hasNetwork) {
        String text = String.valueOf(failure.getMessage());
        if (OUTAGES.stream().anyMatch(text::contains)) {
            return failure;
        }
        if (servers.addresses().isEmpty()
                || !hasNetwork
                || MULTICAST_NAME.matcher(host).matches()) {
            return ANSWERS.stream().anyMatch(text::contains) ? new NoSuchHostException(text) : failure;
        }
        return servers.deny(host)
                ? new NoSuchHostException(text)
                : new UnknownHostException(
                        text + " (the name servers " + servers + " do not confirm that the name has no address)");
    }
}
