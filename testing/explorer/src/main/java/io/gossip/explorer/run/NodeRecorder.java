/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.explorer.history.Life;
import io.vertx.core.spi.cluster.NodeListener;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/** Records what a cluster manager tells its application about the other members. */
record NodeRecorder(Life life, DoubleSupplier clock, Consumer<String> cleanUp) implements NodeListener {
    @Override
    public void nodeAdded(String nodeId) {
        life.nodeEvents.add(new Life.NodeEvent(clock.getAsDouble(), nodeId, true));
    }

    @Override
    public void nodeLeft(String nodeId) {
        life.nodeEvents.add(new Life.NodeEvent(clock.getAsDouble(), nodeId, false));
        cleanUp.accept(nodeId);
    }
}
