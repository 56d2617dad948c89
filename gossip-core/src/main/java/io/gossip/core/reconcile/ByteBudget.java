/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;

/**
 * The space that remains for the delta of the message being built. The wire layer implements this interface with the
 * exact size formula, so reconciliation does not depend on the encoding.
 *
 * <p>Each {@code add…} method accepts an operation only if it is certain to fit. An implementation may write the
 * operation immediately, so that written data counts with its actual, compressed length. A rejected operation has no
 * effect.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public interface ByteBudget {
    /**
     * Opens a node delta together with its first key-value, so that no node delta is left empty.
     *
     * @param head the header of the node delta
     * @param mutation the first entry
     * @param keyBytes the UTF-8 length of its key
     * @param valueBytes the UTF-8 length of its value
     * @return whether both fit and were added
     */
    boolean addNodeWithKeyValue(NodeHead head, KeyMutation mutation, int keyBytes, int valueBytes);

    /**
     * Opens a node delta together with a set-max-version operation.
     *
     * @param head the header of the node delta
     * @param maxVersion the max version, unsigned
     * @return whether both fit and were added
     */
    boolean addNodeWithMaxVersion(NodeHead head, long maxVersion);

    /**
     * Adds a key-value to the open node delta.
     *
     * @param mutation the entry
     * @param keyBytes the UTF-8 length of its key
     * @param valueBytes the UTF-8 length of its value
     * @return whether it fits and was added
     */
    boolean addKeyValue(KeyMutation mutation, int keyBytes, int valueBytes);

    /**
     * Adds a set-max-version operation to the open node delta.
     *
     * @param maxVersion the max version, unsigned
     * @return whether it fits and was added
     */
    boolean addMaxVersion(long maxVersion);

    /**
     * Returns whether a key-value would fit into an otherwise empty delta. If not, waiting for the next message does
     * not help, and the caller should continue with the next member.
     *
     * @param identity the owner of the key
     * @param keyBytes the UTF-8 length of the key
     * @param valueBytes the UTF-8 length of the value
     */
    boolean fitsAlone(NodeIdentity identity, int keyBytes, int valueBytes);
}
