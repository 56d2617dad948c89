/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.startup;

import java.util.List;

/** The keys that only the {@code gossip} program has, so that a node can tell them from mistakes. A test of the program compares the names. */
public final class ProgramKeys {
    public static final List<String> NAMES = List.of(
            "interval-ms", "service", "shard", "service-host", "service-type", "offer", "set", "data-dir", "log");

    static final String REASON = "only the gossip program has this setting, and not an embedded member";

    private ProgramKeys() {}
}
