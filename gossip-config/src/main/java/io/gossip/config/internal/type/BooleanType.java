/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import com.fasterxml.jackson.core.JsonToken;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.OptionException;
import io.vertx.core.json.JsonObject;

/**
 * The type of boolean options.
 *
 * @param quotesInvalidJson whether an error shows the invalid JSON value; false where that value may be a misplaced credential
 */
public record BooleanType(boolean quotesInvalidJson) implements ScalarType<Boolean> {
    @Override
    public Boolean read(String name, Object json) {
        if (json instanceof Boolean value) {
            return value;
        }
        throw new OptionException(name, quotesInvalidJson ? Form.mustBe(expected(), json) : "must be " + expected());
    }

    @Override
    public Object typed(String text) {
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.parseBoolean(text);
        }
        throw new IllegalArgumentException("expected " + expected() + ", got '" + text + "'");
    }

    @Override
    public String placeholder() {
        return "true|false";
    }

    @Override
    public String expected() {
        return "true or false";
    }

    @Override
    public String summary() {
        return "`true` or `false`";
    }

    @Override
    public JsonObject schema() {
        return new JsonObject().put("type", "boolean");
    }

    @Override
    public boolean accepts(JsonToken token, String text) {
        return token.isBoolean();
    }
}
