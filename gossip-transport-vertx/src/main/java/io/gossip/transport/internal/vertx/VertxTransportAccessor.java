/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.transport.Transport;

/** Gives access to the SPI object that supplies the event loops and channels of a Vert.x instance. */
public final class VertxTransportAccessor {
    private VertxTransportAccessor() {}

    public static Transport transportOf(Vertx vertx) {
        return ((VertxInternal) vertx).transport();
    }
}
