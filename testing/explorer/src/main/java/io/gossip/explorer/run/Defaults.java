/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.transport.GossipNodeOptions;
import java.time.Duration;

/** What a member of 0.9.0 selects with its key {@code defaults}. A simulated member imitates that with explicit settings. */
public enum Defaults {
    /** The defaults of this release, which equal {@code defaults=0.7}. Nothing is set. */
    CURRENT,
    /** A member of 0.9.0 with {@code defaults=0.6}: neither operations nor messages wait during a hiccup. */
    V0_6,
    /** A member of 0.9.0 without {@code defaults}. */
    NONE;

    /** Sets what differs from the defaults of this release, replacing any earlier value, and returns the same options. */
    public GossipNodeOptions applyTo(GossipNodeOptions options) {
        return switch (this) {
            case CURRENT -> options;
            case V0_6 ->
                options.setLenientSessions(false).setKeepMessages(false).setOperationTimeout(Duration.ZERO);
            case NONE ->
                V0_6.applyTo(options)
                        .setPauseTimeout(Duration.ZERO)
                        .setNodeLeftDelay(Duration.ZERO)
                        .setExitHandover(false)
                        .setBootstrapWait(Duration.ZERO)
                        .setKeepVote(false);
        };
    }
}
