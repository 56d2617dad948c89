/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.fallback;

import io.gossip.core.identity.NodeIdentity;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The sync requests of the fallback's readers, each of which is waiting, in a scan, or fulfilled.
 *
 * <p>Gossip has no message that ends a transfer, and silence proves nothing. So a member that needs the entries of its
 * unreachable peers announces a new number. Each peer waits until the shares are published, publishes in a <em>full scan</em>
 * whatever it has that is still missing, and then responds with the number. The shares alone do not suffice, because the
 * owner of a share may lack some of its entries.
 *
 * <p>A response can overtake an entry: an overwritten key moves to the end of the transfer, and a full gossip state accepts
 * only control keys. So it states a checksum of the published entries, and counts only when the reader's copies match it.
 *
 * <p>A peer withdraws its copy of a key when another one overwrites it, perhaps just after that one's response. So peers keep
 * their copies while a request is open, and a reader with several responses asks a second time, when all are known to do so.
 */
final class SyncRequests {
    private Map<NodeIdentity, Long> open = Map.of();
    private final Map<NodeIdentity, Long> inScan = new HashMap<>();
    private final Map<NodeIdentity, Long> fulfilled = new HashMap<>();

    /** Sets the current request of each reader that has one, and forgets all others. */
    void setOpen(Map<NodeIdentity, Long> requests) {
        open = requests;
        inScan.entrySet().retainAll(requests.entrySet());
        fulfilled.entrySet().retainAll(requests.entrySet());
    }

    /** {@return whether the caller must start a full scan, because a waiting reader's shares are published} */
    boolean beginScan(Predicate<NodeIdentity> areSharesPublished) {
        open.forEach((reader, request) -> {
            if (!fulfilled.containsKey(reader) && areSharesPublished.test(reader)) {
                inScan.put(reader, request);
            }
        });
        return isScanning();
    }

    boolean isScanning() {
        return !inScan.isEmpty();
    }

    /** Makes the requests of the current scan wait again. */
    void cancelScan() {
        inScan.clear();
    }

    void completeScan() {
        fulfilled.putAll(inScan);
        inScan.clear();
    }

    /** {@return the requests to respond to; not to be modified} */
    Map<NodeIdentity, Long> fulfilled() {
        return fulfilled;
    }
}
