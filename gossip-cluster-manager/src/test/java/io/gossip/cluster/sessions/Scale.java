/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

/**
 * Chooses between the sizes of a test's short form and its long form. {@code -Dgossip.sessions.long} selects the long form, and
 * {@code -Dgossip.sessions.NAME=VALUE} overrides one size.
 */
final class Scale {
    private Scale() {}

    static int of(String name, int shortForm, int longForm) {
        return Integer.getInteger(
                "gossip.sessions." + name, Boolean.getBoolean("gossip.sessions.long") ? longForm : shortForm);
    }
}
