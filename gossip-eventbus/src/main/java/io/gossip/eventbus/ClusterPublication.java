/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.vertx.core.json.JsonObject;

/**
 * A change notification on the local event bus, which reports changes from one protocol step of the node. Publications
 * are numbered consecutively, so a subscriber can detect that it has missed one.
 *
 * <p>A consumer that falls far behind skips publications, and then gets their difference. The publication that covers the last skipped one
 * has its number. The others of the difference precede it, and repeat the number before the gap. A difference reports a live member that
 * has disappeared as dead and removed, and a key that has disappeared as expired.
 */
public sealed interface ClusterPublication permits MembersPublication, KeysPublication {
    /** {@return the sequence number, which starts at 1 and counts membership and key publications together} */
    long sequence();

    /** {@return the id of the cluster} */
    String clusterId();

    /** {@return the publication as JSON, with 64-bit numbers as unsigned integers} Jackson Databind writes the same. */
    JsonObject toJson();
}
