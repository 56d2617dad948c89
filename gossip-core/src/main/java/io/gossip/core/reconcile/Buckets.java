/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import java.util.List;

/**
 * What a digest of version 2 holds beside its entries. Of a member that is in neither, it says nothing.
 *
 * @param inOrder ascending, no two of which overlap
 * @param asksBack whether the sender of a SYN-ACK could not tell what its peer lacks, and asks for a SYN-ACK in return
 */
public record Buckets(List<Bucket> inOrder, boolean asksBack) {
    public Buckets {
        inOrder = List.copyOf(inOrder);
    }
}
