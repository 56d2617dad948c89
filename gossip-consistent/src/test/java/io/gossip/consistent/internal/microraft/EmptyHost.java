/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A state machine without state. */
final class EmptyHost implements PatchedMicroRaftNode.Host {
    @Override
    public Object apply(long index, Object operation) {
        return operation;
    }

    @Override
    public List<?> snapshot() {
        return List.of();
    }

    @Override
    public void install(long index, List<Object> chunks) {}

    @Override
    public void leaderChanged() {}

    @Override
    public Object newTermOperation(@Nullable Object unapplied) {
        return "new term";
    }

    @Override
    public long sizeOf(Object operation) {
        return 0;
    }

    @Override
    public long stateBytes() {
        return 0;
    }
}
