/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import io.gossip.transport.HostPort;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The base URL of a member's HTTP API: {@code http://HOST:PORT}, {@code https://HOST:PORT}, or {@code HOST:PORT} for
 * plain HTTP, optionally followed by a path prefix. The host has the syntax of {@link HostPort}.
 *
 * @param isSecure whether to use TLS
 * @param address the host and port
 * @param path the path prefix, without a trailing slash
 */
public record NodeUrl(boolean isSecure, HostPort address, String path) {
    private static final Pattern SYNTAX =
            Pattern.compile("(?i)(?:(https?)://|(?!\\w+:/))([^/?#@\\s]+)((?:/[^/?#\\s]+)*)/*");
    private static final Pattern WITHOUT_PORT = Pattern.compile("[^:]+|\\[.*]");

    /**
     * Parses a URL.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static NodeUrl parse(String text) {
        Matcher url = SYNTAX.matcher(text);
        if (url.matches()) {
            try {
                return of("https".equalsIgnoreCase(url.group(1)), url.group(2), url.group(3));
            } catch (IllegalArgumentException invalid) {
                if (text.indexOf('@') < 0) { // otherwise the message could reveal part of a password
                    throw invalid;
                }
            }
        }
        throw new IllegalArgumentException("expected http://HOST:PORT, https://HOST:PORT or HOST:PORT"
                + (text.indexOf('@') < 0 ? "" : " without a user name or password")
                + ", got '" + withoutPassword(text) + "'");
    }

    private static NodeUrl of(boolean isSecure, String host, String path) {
        String port = WITHOUT_PORT.matcher(host).matches() ? isSecure ? ":443" : ":80" : "";
        NodeUrl url = new NodeUrl(isSecure, HostPort.parse("the address", host + port), path);
        url.at("", Map.of()); // rejects characters that are illegal in a path
        return url;
    }

    /** Masks everything before the last {@code @}. It may be a password, and a password can contain any character. */
    private static String withoutPassword(String text) {
        return text.replaceFirst("(?s)^(\\w+://)?.*@", "$1...@");
    }

    /** Returns the URI of a resource. Parameters are URL-encoded, so names with slashes or dots are preserved. */
    public URI at(String path, Map<String, String> parameters) {
        String query = parameters.entrySet().stream()
                .map(parameter -> encoded(parameter.getKey()) + "=" + encoded(parameter.getValue()))
                .collect(Collectors.joining("&"));
        return URI.create(this + path + (query.isEmpty() ? "" : "?" + query));
    }

    @Override
    public String toString() {
        return (isSecure ? "https://" : "http://") + address + path;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
