/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import java.util.List;

/** Thrown if a configuration is invalid. It carries all errors; its message is the first one. Credentials in them are redacted. */
public final class ConfigException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> errors;

    /**
     * Creates the exception.
     *
     * @param errors at least one error, each a single line
     */
    public ConfigException(List<String> errors) {
        super(ErrorMessageSecretRedactor.of(errors.get(0)) + andMore(errors.size() - 1));
        this.errors = errors.stream().map(ErrorMessageSecretRedactor::of).toList();
    }

    private static String andMore(int others) {
        return others == 0 ? "" : " (and " + others + " more; 'gossip config' with the same options lists all errors)";
    }

    /** {@return all errors, each a single line} */
    public List<String> errors() {
        return errors;
    }
}
