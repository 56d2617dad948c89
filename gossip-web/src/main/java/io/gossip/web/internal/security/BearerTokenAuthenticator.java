/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests by bearer token (RFC 6750). It compares the digests of all tokens in constant time, so the
 * response time reveals nothing about them, not even their lengths.
 */
public final class BearerTokenAuthenticator {
    private static final String SCHEME = "Bearer ";
    private static final String CHALLENGE = "Bearer realm=\"gossip\"";

    private final List<TokenDigest> digests;

    /**
     * Creates an authenticator.
     *
     * @param tokens the access level of each accepted token
     */
    public BearerTokenAuthenticator(Map<String, AccessLevel> tokens) {
        digests = tokens.entrySet().stream()
                .map(token -> new TokenDigest(digest(token.getKey()), token.getValue()))
                .toList();
    }

    public void check(RoutingContext context, AccessLevel requiredAccess) {
        if (requiredAccess == AccessLevel.ANYONE) {
            return;
        }
        List<String> given = context.request().headers().getAll("Authorization");
        if (given.isEmpty()) {
            throw reject(
                    context,
                    401,
                    CHALLENGE,
                    "a bearer token is required; send it in the Authorization header as 'Bearer TOKEN'");
        }
        AccessLevel allowed = given.size() == 1 ? accessLevelOf(given.get(0)) : null;
        if (allowed == null) {
            throw reject(
                    context,
                    401,
                    CHALLENGE + ", error=\"invalid_token\"",
                    "the bearer token is not valid for this node;"
                            + " send one Authorization header, 'Bearer TOKEN', with a token from this node's configuration");
        }
        if (requiredAccess == AccessLevel.WRITE && allowed != AccessLevel.WRITE) {
            throw reject(
                    context,
                    403,
                    CHALLENGE + ", error=\"insufficient_scope\", scope=\"write\"",
                    "the token allows reading only; use a token with the role 'write'");
        }
    }

    /** Returns whether a request has one of the tokens. */
    public boolean recognizes(RoutingContext context) {
        String given = context.request().getHeader("Authorization");
        return given != null && accessLevelOf(given) != null;
    }

    private @Nullable AccessLevel accessLevelOf(String header) {
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return null;
        }
        byte[] digest = digest(header.substring(SCHEME.length()).trim());
        AccessLevel allowed = null;
        for (TokenDigest token : digests) {
            if (MessageDigest.isEqual(token.digest, digest)) {
                allowed = token.allowed;
            }
        }
        return allowed;
    }

    private static HttpProblemException reject(RoutingContext context, int status, String challenge, String detail) {
        context.response().putHeader("WWW-Authenticate", challenge);
        return new HttpProblemException(status, detail);
    }

    private static byte[] digest(String token) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException everyPlatformHasIt) {
            throw new AssertionError(everyPlatformHasIt);
        }
    }

    private static final class TokenDigest {
        private final byte[] digest;
        private final AccessLevel allowed;

        TokenDigest(byte[] digest, AccessLevel allowed) {
            this.digest = digest;
            this.allowed = allowed;
        }
    }
}
