/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.seeds;

import io.gossip.transport.HostPort;
import io.gossip.transport.option.OptionException;

/** Checks that the text of a seed node is {@code HOST:PORT} with a port above 0. */
public final class SeedSyntaxCheck {
    private SeedSyntaxCheck() {}

    /** Throws an {@link IllegalArgumentException} that names the setting if the value is invalid. */
    public static void check(String name, String value) {
        OptionException.unless(
                HostPort.parse(name, value).port() != 0, name, "must have a port above 0, was '" + value + "'");
    }
}
