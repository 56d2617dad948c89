/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import io.gossip.transport.HostPort;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A web origin (RFC 6454) in canonical form, so that origins can be compared.
 *
 * @param scheme {@code http} or {@code https}
 * @param host the host, in the form of {@link HostPort#canonicalHost}
 * @param port the port, which defaults to that of the scheme
 */
public record WebOrigin(String scheme, String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("(https?)://(\\[[^]]*]|[^]\\[:/?#@]+)(?::([0-9]{0,5}))?/?", Pattern.CASE_INSENSITIVE);

    /**
     * Parses an origin such as {@code https://ui.example:8443}, with an optional trailing slash. Returns empty for
     * anything else, including a URL with a path, a user or another scheme.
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

    /** Returns whether {@code HOST} or {@code HOST:PORT} has the host of this origin, ignoring the port. */
    public boolean hasHostOf(String authority) {
        return parse(scheme + "://" + authority)
                .filter(other -> other.host.equals(host))
                .isPresent();
    }

    /**
     * Returns whether {@code HOST} or {@code HOST:PORT}, as in a {@code Host} header, has this origin's host and port.
     */
    public boolean hasAuthority(String authority) {
        return parse(scheme + "://" + authority).equals(Optional.of(this));
    }
}
