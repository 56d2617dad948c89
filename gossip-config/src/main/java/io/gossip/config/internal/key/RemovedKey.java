/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.key;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys that members no longer have, and what replaces them.
 *
 * <p>Like any unknown key, a removed one is an error as a flag or in a file. As a variable, a system property or a JSON option, it
 * only causes a warning, unless ignoring it would {@linkplain #changesPort change a port}.
 */
public enum RemovedKey {
    /** Selected a set of defaults. */
    DEFAULTS("defaults", "defaults", "Remove it, because it had no effect"),

    /** Made an isolated cluster manager wait. */
    HOLD_ISOLATED(
            "hold-isolated", "holdIsolated", "Remove it. To start an isolated cluster manager, set start-hold=off"),

    /** The former name of {@code peer-port}. */
    LIFE_LINE_PORT("life-line-port", "lifeLinePort", "Use peer-port instead (GOSSIP_PEER_PORT, or peerPort in JSON)");

    private final String key;
    private final String jsonName;
    private final String advice;

    RemovedKey(String key, String jsonName, String advice) {
        this.key = key;
        this.jsonName = jsonName;
        this.advice = advice;
    }

    /** {@return the key that a name stands for, as a key, flag, variable, system property or JSON option} */
    public static Optional<RemovedKey> named(String name) {
        return Stream.of(values())
                .filter(removed -> removed.spellings().contains(name))
                .findFirst();
    }

    private List<String> spellings() {
        return List.of(key, "--" + key, ConfigKey.variable(key), ConfigKey.PROPERTY_PREFIX + key, jsonName);
    }

    /** {@return whether a member that ignored the key would listen at another port, which a firewall may block} */
    public boolean changesPort() {
        return this == LIFE_LINE_PORT;
    }

    /** {@return a clause that says that the key was removed, and a sentence that says what to do} */
    public String explanation() {
        return "the setting " + key + " no longer exists. " + advice;
    }
}
