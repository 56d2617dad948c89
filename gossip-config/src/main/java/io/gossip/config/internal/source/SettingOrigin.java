/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import java.util.Locale;

/**
 * The place where a key was set.
 *
 * @param kind the kind of source
 * @param where the place as users know it, such as {@code gossip.yaml:3}, {@code GOSSIP_FANOUT} or {@code --fanout}
 */
public record SettingOrigin(Kind kind, String where) {

    /** A kind of source. */
    public enum Kind {
        /** A configuration file. */
        FILE,
        /** An environment variable. */
        ENVIRONMENT,
        /** A command-line flag or a system property. */
        OPTION;

        /** {@return the name in JSON output: {@code file}, {@code environment} or {@code option}} */
        public String jsonName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** {@return a line of a file, counted from 1} */
    public static SettingOrigin inFile(String file, int line) {
        return new SettingOrigin(Kind.FILE, file + ":" + line);
    }

    /** {@return the name of a key that was set here, for a list of settings} */
    public String name(ConfigKey key) {
        return kind == Kind.FILE ? key.name() + " in " + where : where;
    }

    /** {@return the prefix of an error about a key that was set here} */
    public String describe(ConfigKey key) {
        return switch (kind) {
            case FILE -> where + ": " + key.name();
            case ENVIRONMENT -> where + " in the environment";
            case OPTION -> where;
        };
    }
}
