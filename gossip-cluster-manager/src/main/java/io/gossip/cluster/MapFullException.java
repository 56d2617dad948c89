/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

/**
 * The failure of a write to an eventually consistent map that has no capacity for it. Removals, and writes that do not
 * make an entry larger, still succeed. A read fails with it if its member had no capacity for the entry's latest value.
 * The message names the limit and the setting that raises it.
 */
public final class MapFullException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the limit that was reached, and how to raise it
     */
    public MapFullException(String message) {
        super(message);
    }
}
