/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.consistent;

import io.vertx.core.Future;

/** Creates the errors for operations that need consistent data where it is not available. */
public final class ConsistentDataUnavailableErrors {
    private static final String REMEDY = " add the dependency io.gossip:gossip-consistent, and set expectedMembers"
            + " (expected-members) to the number of members at the first start of the cluster";

    private ConsistentDataUnavailableErrors() {}

    public static UnsupportedOperationException notEnabled(String feature) {
        return new UnsupportedOperationException(
                "Cannot use " + feature + ": consistent data is not enabled. To enable it," + REMEDY);
    }

    public static UnsupportedOperationException missingModule(String map) {
        return new UnsupportedOperationException("Cannot use the map '" + map + "': expectedMembers makes it a"
                + " consistent map, but gossip-consistent is not on the class path. Add the dependency"
                + " io.gossip:gossip-consistent, or list the map in setEventualMaps on all members");
    }

    public static <T> Future<T> conditionalOperation(String method) {
        return Future.failedFuture(new UnsupportedOperationException(
                "Cannot use AsyncMap." + method + ": this map is eventually consistent, and conditional operations need"
                        + " a consistent map. If consistent data is enabled, remove the map from setEventualMaps on"
                        + " all members. Otherwise," + REMEDY));
    }
}
