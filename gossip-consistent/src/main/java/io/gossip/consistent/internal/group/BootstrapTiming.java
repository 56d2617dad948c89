/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

/**
 * The waits before a bootstrap, and the intervals at which the members of an existing group contact their seed nodes.
 *
 * <p>Seed nodes that have all just restarted know of no group. A contact must reach them before their wait ends, or they
 * bootstrap a second group, which grants the locks of the first again. {@code BootstrapGateTest} checks the inequalities.
 */
public final class BootstrapTiming {
    /**
     * The wait after a seed node has started. It is longer than a gossip round at the default interval. Members that are slower
     * count as partitioned, and the start does not fail.
     */
    public static final long FOUND_MILLIS = 1_200;

    /** The wait of a member that bootstraps alone, with {@code expected-members=1}. */
    public static final long DISCOVERY_MILLIS = 1_000;

    /** The interval at which a member checks or contacts its seed nodes. */
    public static final long STEP_MILLIS = 200;

    /** The longest interval at which a voter contacts its only seed node while that is missing. */
    public static final int STEPS_BETWEEN_CONTACTS = 5;

    /** The interval at which a lite member resolves its seed names while its leader is silent. */
    public static final int STEPS_BETWEEN_LOOKUPS = 2;

    /**
     * The silence of the leader after which a lite member contacts its seed nodes. A leader that works responds sooner. A slow one
     * only causes needless contacts.
     */
    public static final long LATE_MILLIS = 250;

    private BootstrapTiming() {}
}
