/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;

/** Provides the factory of MicroRaft's messages and log entries, whose only implementation is not part of its API. */
public final class RaftModelFactoryProvider {
    /** The shared factory, which has no state. */
    public static final RaftModelFactory FACTORY = new DefaultRaftModelFactory();

    private RaftModelFactoryProvider() {}
}
