/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/** A callback that receives the entries of a node state one at a time. */
@FunctionalInterface
public interface EntryVisitor {
    /**
     * Visits one entry.
     *
     * @param mutation the entry
     * @param keyBytes the UTF-8 length of its key
     * @param valueBytes the UTF-8 length of its value
     * @return whether to continue with the next entry
     */
    boolean visit(KeyMutation mutation, int keyBytes, int valueBytes);
}
