/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import io.vertx.core.json.JsonObject;
import java.util.function.BiConsumer;

/**
 * The type of {@code HOST:PORT} options.
 *
 * @param validator receives the option's name and the value, and throws if the value is invalid. The address parser belongs to the transport
 *     module, which this module cannot use.
 */
public record AddressType(BiConsumer<String, String> validator) implements ScalarType<String> {
    private static final String PATTERN =
            "\\s*(\\[[0-9A-Fa-f:.]+\\]|[^-\\s:,/@$%\\[\\]][^\\s:,/@$%\\[\\]]*):[0-9]{1,5}\\s*";

    @Override
    public String read(String name, Object json) {
        return new TextType(validator).read(name, json);
    }

    @Override
    public String checked(String name, String value) {
        validator.accept(name, value);
        return value;
    }

    @Override
    public String placeholder() {
        return "HOST:PORT";
    }

    @Override
    public String expected() {
        return "HOST:PORT like 192.0.2.7:7280, [2001:db8::7]:7280 or name:7280";
    }

    @Override
    public JsonObject schema() {
        return new JsonObject().put("type", "string").put("pattern", PATTERN);
    }
}
