/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import java.util.regex.Pattern;

/**
 * A bearer token (RFC 6750) that grants access to the HTTP API.
 *
 * @param token the secret: at least 16 characters from letters, digits and {@code -._~+/}, optionally followed by
 *     {@code =}
 * @param role the operations that the token permits
 */
public record AccessToken(String token, TokenRole role) {
    private static final int MIN_LENGTH = 16; // shorter tokens can be guessed
    private static final Pattern FORMAT = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    /**
     * Validates the format of the token.
     *
     * @throws IllegalArgumentException if the token is too short or contains other characters; the message never
     *     includes the token
     */
    public AccessToken {
        checkFormat(token);
    }

    static void checkFormat(String token) {
        if (token.length() < MIN_LENGTH || !FORMAT.matcher(token).matches()) {
            throw new IllegalArgumentException("a token must have at least " + MIN_LENGTH
                    + " characters, and may contain only letters, digits, -._~+/ and a trailing =; this one "
                    + (token.length() < MIN_LENGTH ? "is too short" : "contains another character"));
        }
    }

    /** {@return a description with the role but without the secret} */
    @Override
    public String toString() {
        return "AccessToken[" + role + "]";
    }
}
