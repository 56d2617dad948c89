/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.transport.GossipNodeOptions;
import java.time.Duration;

/** How much of a hiccup a member bridges. Users can turn each part off with a setting. */
public enum Tolerance {
    /** The default settings. Nothing is set. */
    FULL,
    /** Neither operations nor messages wait during a hiccup. */
    NO_WAITS,
    /** In addition, a pause counts as a death, and a voter that stops does not keep its vote. */
    NONE;

    /** Sets what differs from the default settings, replacing any earlier value, and returns the same options. */
    public GossipNodeOptions applyTo(GossipNodeOptions options) {
        return switch (this) {
            case FULL -> options;
            case NO_WAITS ->
                options.setLenientSessions(false).setKeepMessages(false).setOperationTimeout(Duration.ZERO);
            case NONE ->
                NO_WAITS.applyTo(options)
                        .setPauseTimeout(Duration.ZERO)
                        .setNodeLeftDelay(Duration.ZERO)
                        .setExitHandover(false)
                        .setBootstrapWait(Duration.ZERO)
                        .setKeepVote(false);
        };
    }
}
