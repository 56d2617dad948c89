/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.vertx.core.eventbus.DeliveryOptions;

/**
 * How everything of this module travels: within one Vert.x.
 *
 * <p>Options serve one message each. Their headers become those of the message, to which interceptors and tracers add.
 */
public final class LocalDelivery {
    private LocalDelivery() {}

    public static DeliveryOptions once() {
        return new DeliveryOptions().setLocalOnly(true);
    }
}
