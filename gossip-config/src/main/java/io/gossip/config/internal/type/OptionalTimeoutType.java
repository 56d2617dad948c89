/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import io.gossip.transport.option.Form;
import io.gossip.transport.option.OptionException;

/**
 * A timeout in milliseconds that the text {@code never} disables.
 *
 * @param finite the allowed timeouts
 * @param neverMillis the value that stands for {@code never}, outside the bounds of {@code finite}
 */
public record OptionalTimeoutType(Form<Long> finite, long neverMillis) implements Form<Long> {
    private static final String NEVER = "never";

    @Override
    public Long read(String name, Object json) {
        if (json instanceof Number) {
            return finite.read(name, json);
        }
        OptionException.unless(NEVER.equals(json), name, Form.mustBe("a whole number or '" + NEVER + "'", json));
        return neverMillis;
    }

    @Override
    public Object typed(String text) {
        if (text.strip().equalsIgnoreCase(NEVER)) {
            return NEVER;
        }
        try {
            return finite.typed(text);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    malformed.getMessage() + " ('" + NEVER + "' is also allowed)", malformed);
        }
    }

    @Override
    public Long checked(String name, Long value) {
        return value == neverMillis ? value : finite.checked(name, value);
    }

    @Override
    public Object write(Long value) {
        return value == neverMillis ? NEVER : value;
    }
}
