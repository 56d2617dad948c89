/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.vertx.core.eventbus.DeliveryOptions;

/**
 * Creates the delivery options that keep this module's messages within one Vert.x instance.
 *
 * <p>Each message needs new options, because their headers become the message's headers, which interceptors and tracers
 * modify.
 */
public final class LocalDeliveryOptionsFactory {
    private LocalDeliveryOptionsFactory() {}

    public static DeliveryOptions options() {
        return new DeliveryOptions().setLocalOnly(true);
    }
}
