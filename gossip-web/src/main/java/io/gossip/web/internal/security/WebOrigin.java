/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.transport.HostPort;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a page comes from (RFC 6454), in the one spelling in which two can be compared.
 *
 * @param scheme {@code http} or {@code https}
 * @param host as {@link HostPort#canonicalHost} writes it
 * @param port that of the scheme if none is named
 */
public record WebOrigin(String scheme, String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("(https?)://(\\[[^]]*]|[^]\\[:/?#@]+)(?::([0-9]{0,5}))?/?", Pattern.CASE_INSENSITIVE);

    /**
     * Reads {@code https://ui.example:8443}, also with the slash that browsers show behind it; empty for whatever else it is,
     * with a path, a user or another scheme.
     */
    public static Optional<WebOrigin> parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        String scheme = parts.group(1).toLowerCase(Locale.ROOT);
        String port = parts.group(3);
        int number = port == null || port.isEmpty() ? (scheme.equals("https") ? 443 : 80) : Integer.parseInt(port);
        return number > 0xffff
                ? Optional.empty()
                : HostPort.canonicalHost(parts.group(2)).map(host -> new WebOrigin(scheme, host, number));
    }

    /** Whether {@code HOST} or {@code HOST:PORT} names the host of this page, whatever the port. */
    boolean isOnHostOf(String authority) {
        return parse(scheme + "://" + authority)
                .filter(other -> other.host.equals(host))
                .isPresent();
    }

    /** Whether {@code HOST} or {@code HOST:PORT}, as {@code Host} has it, is where this page comes from. */
    boolean isAt(String authority) {
        return parse(scheme + "://" + authority).equals(Optional.of(this));
    }
}
