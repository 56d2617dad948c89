/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/** A cursor over the tokens of a JSON or YAML file. */
interface Tokens {
    /** Moves to the next token and returns it, or null at the end. Throws the library's own exception at a syntax error. */
    @Nullable
    JsonToken next();

    /** {@return the current name or scalar value, as it is written in the file} */
    String text();

    /** {@return the line on which the current token starts, counted from 1} */
    int line();

    /** {@return whether the current token is a YAML alias} */
    boolean isAlias();
}
