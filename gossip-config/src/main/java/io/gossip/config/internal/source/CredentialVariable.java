/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;

/**
 * The environment variables that hold a credential itself. They are not settings: no flag, property, file or option has their values,
 * so nothing that prints or copies the settings can show or drop one. The code that needs a credential reads its variable.
 */
public enum CredentialVariable {
    SECRET("secret"),
    READ_TOKEN("read-token"),
    WRITE_TOKEN("write-token"),
    ADMIN_READ_TOKEN("admin-read-token"),
    ADMIN_WRITE_TOKEN("admin-write-token");

    private final String stem;

    CredentialVariable(String stem) {
        this.stem = stem;
    }

    /** {@return the name in the environment, such as {@code GOSSIP_SECRET}} */
    public String variable() {
        return ConfigKey.VARIABLE_PREFIX + name();
    }

    /** {@return the key that names a file with the same content} */
    public String fileKey() {
        return stem + "-file";
    }
}
