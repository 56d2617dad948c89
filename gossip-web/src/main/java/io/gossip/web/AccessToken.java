/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.web.internal.settings.TokenFile;

/**
 * A bearer token (RFC 6750) that grants access to the HTTP API.
 *
 * @param token the secret: at least 16 characters from letters, digits and {@code -._~+/}, optionally followed by
 *     {@code =}
 * @param role the operations that the token permits
 */
public record AccessToken(String token, TokenRole role) {
    /**
     * Validates the format of the token.
     *
     * @throws IllegalArgumentException if the token is too short or contains other characters; the message never
     *     includes the token
     */
    public AccessToken {
        TokenFile.checkFormat(token);
    }

    /** {@return a description with the role but without the secret} */
    @Override
    public String toString() {
        return "AccessToken[" + role + "]";
    }
}
