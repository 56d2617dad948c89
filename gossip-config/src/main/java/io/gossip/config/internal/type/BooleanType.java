/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import io.gossip.transport.option.Form;
import io.gossip.transport.option.OptionException;

/** True or false. */
public record BooleanType() implements Form<Boolean> {
    @Override
    public Boolean read(String name, Object json) {
        OptionException.unless(json instanceof Boolean, name, Form.mustBe("true or false", json));
        return (Boolean) json;
    }

    @Override
    public Object typed(String text) {
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.parseBoolean(text);
        }
        throw new IllegalArgumentException("expected true or false, got '" + text + "'");
    }
}
