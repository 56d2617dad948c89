/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import java.util.List;

/**
 * The compact member summaries of a V2 digest, one {@link Bucket} per hash range. Such a digest makes no statement about a member that is in no entry and no bucket.
 *
 * @param inOrder the buckets in ascending order of their ranges, which do not overlap
 * @param asksBack whether the sender of a SYN-ACK could not determine what its peer lacks, and requests a SYN-ACK in
 *     return
 */
public record Buckets(List<Bucket> inOrder, boolean asksBack) {
    public Buckets {
        inOrder = List.copyOf(inOrder);
    }
}
