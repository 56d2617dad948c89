/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import java.util.Locale;

/**
 * Where a setting was made.
 *
 * @param kind in which kind of place
 * @param where for people: {@code gossip.yaml:3}, {@code GOSSIP_FANOUT}, {@code --fanout}
 */
public record SettingOrigin(Kind kind, String where) {
    /** Kinds of places. */
    public enum Kind {
        /** A file. */
        FILE,
        /** The environment. */
        ENVIRONMENT,
        /** The command line. */
        OPTION;

        /** {@return for programs: {@code file}, {@code environment}, {@code option}} */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** {@return a line of a file, from 1} */
    public static SettingOrigin inFile(String file, int line) {
        return new SettingOrigin(Kind.FILE, file + ":" + line);
    }

    /** {@return the beginning of a complaint about the setting of a key there} */
    public String accused(ConfigKey key) {
        return switch (kind) {
            case FILE -> where + ": " + key.name();
            case ENVIRONMENT -> where + " in the environment";
            case OPTION -> where;
        };
    }
}
