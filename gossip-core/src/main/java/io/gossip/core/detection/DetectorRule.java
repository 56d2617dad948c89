/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

import java.util.Locale;

/** The failure detector mode, which determines whether the detector accounts for the local member's own health. */
public enum DetectorRule {
    /**
     * The behaviour of chitchat: all elapsed time counts as silence, even if this member could not receive anything.
     */
    REFERENCE {
        @Override
        public boolean asksFirst() {
            return false;
        }
    },

    /**
     * The default mode, with local health awareness. Silence does not count while this member is paused, and counts
     * less while it receives little gossip. Bursts of digests do not shorten the expected inter-arrival time, and a
     * suspect is probed before it is declared dead.
     */
    SELF_DOUBTING {
        @Override
        public boolean asksFirst() {
            return true;
        }
    };

    /** {@return the name in options and files: {@code reference} or {@code self-doubting}} */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns the mode with a name.
     *
     * @param word a name as {@link #word()} returns it
     * @throws IllegalArgumentException if no mode has that name
     */
    public static DetectorRule of(String word) {
        for (DetectorRule rule : values()) {
            if (rule.word().equals(word)) {
                return rule;
            }
        }
        throw new IllegalArgumentException("the detector mode must be reference or self-doubting, was '" + word + "'");
    }

    /** {@return whether a suspect is probed before it is declared dead} */
    public abstract boolean asksFirst();
}
