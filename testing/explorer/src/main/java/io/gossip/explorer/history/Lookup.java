/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.List;

/**
 * The providers that the registry of a process listed.
 *
 * @param peers the processes that its member took for live
 * @param isFinal whether the cluster has had time to settle after the last fault
 */
public record Lookup(Life life, double time, List<Life> peers, List<Entry> providers, boolean isFinal) {
    /** One provider. */
    public record Entry(Life life, String name, String address, String version) {}
}
