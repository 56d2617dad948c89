/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.fallback;

/** Thrown when the map entries in the gossip state would exceed their budget. */
public final class FallbackBudgetExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FallbackBudgetExceededException() {
        super(null, null, false, false); // expected for each entry of a large store, so it must be cheap
    }
}
