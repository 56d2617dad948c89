/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import com.fasterxml.jackson.core.JsonToken;
import io.vertx.core.json.JsonObject;

/** The type of a value that another reader of the same file checks. */
public final class AnyType implements ScalarType<String> {
    @Override
    public String read(String name, Object json) {
        return json.toString();
    }

    @Override
    public boolean accepts(JsonToken token, String text) {
        return token.isScalarValue();
    }

    @Override
    public String placeholder() {
        return "VALUE";
    }

    @Override
    public String expected() {
        return "a single value";
    }

    @Override
    public JsonObject schema() {
        return new JsonObject();
    }
}
