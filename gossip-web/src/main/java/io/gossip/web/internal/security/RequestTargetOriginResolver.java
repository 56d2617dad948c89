/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves the origin (scheme, host and port) to which a browser sent a request, even behind reverse proxies. It reads
 * {@code Host}, {@code Forwarded} (RFC 7239), {@code X-Forwarded-Host}, {@code X-Forwarded-Port} and
 * {@code X-Forwarded-Proto}. A cross-origin page cannot make a browser send the forwarding headers, unless a CORS policy
 * allows them.
 */
final class RequestTargetOriginResolver {
    private static final Pattern PARAMETER = Pattern.compile("([\\w-]+)=(?:\"([^\"]*)\"|([^\",;\\s]*))");

    private final HttpServerRequest request;

    RequestTargetOriginResolver(HttpServerRequest request) {
        this.request = request;
    }

    /** Returns the {@code HOST} or {@code HOST:PORT} of the request itself, which no page can choose. */
    List<String> directAuthorities() {
        List<String> hosts = request.headers().getAll("Host");
        HostAndPort authority = request.authority();
        if (hosts.isEmpty() && authority != null) { // HTTP/2 has no Host header
            return List.of(authority.port() < 0 ? authority.host() : authority.host() + ":" + authority.port());
        }
        return hosts;
    }

    /** Returns the candidates for {@code HOST} or {@code HOST:PORT} in the browser's URL, including the Host header. */
    List<String> authorities() {
        List<String> hosts = new ArrayList<>(directAuthorities());
        Stream.of(first("X-Forwarded-Host"), forwarded("host"))
                .flatMap(Optional::stream)
                .forEach(hosts::add);
        first("X-Forwarded-Port").ifPresent(port -> List.copyOf(hosts).forEach(host -> hosts.add(host + ":" + port)));
        return hosts;
    }

    /** Returns whether the browser is known to use TLS. */
    boolean isSecure() {
        return request.isSSL()
                || Stream.of(first("X-Forwarded-Proto"), forwarded("proto"))
                        .flatMap(Optional::stream)
                        .anyMatch("https"::equalsIgnoreCase);
    }

    // The first value comes from the proxy that is closest to the client.
    private Optional<String> first(String header) {
        return Optional.ofNullable(request.getHeader(header)).map(value -> value.split(",", 2)[0].strip());
    }

    private Optional<String> forwarded(String name) {
        Matcher parameter = PARAMETER.matcher(String.join(",", request.headers().getAll("Forwarded")));
        while (parameter.find()) {
            if (parameter.group(1).equalsIgnoreCase(name)) {
                return Optional.of(parameter.group(2) == null ? parameter.group(3) : parameter.group(2));
            }
        }
        return Optional.empty();
    }
}
