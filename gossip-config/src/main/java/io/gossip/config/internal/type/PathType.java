/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.type;

import io.gossip.transport.option.Form;
import io.gossip.transport.option.OptionException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Names of files; in a file of settings relative to its folder. */
public record PathType() implements Form<String> {
    @Override
    public String read(String name, Object json) {
        OptionException.unless(json instanceof String, name, Form.mustBe("the name of a file", json));
        return checked(name, (String) json);
    }

    @Override
    public String checked(String name, String value) {
        try {
            OptionException.unless(!Path.of(value).toString().isBlank(), name, "must be the name of a file, was empty");
            return value;
        } catch (InvalidPathException strange) {
            throw new OptionException(name, Form.mustBe("the name of a file", value));
        }
    }
}
