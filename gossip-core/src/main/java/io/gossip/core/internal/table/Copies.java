/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import java.util.List;
import java.util.OptionalLong;

/** What the engine knows about its copies beyond its events, which do not report the end of a transfer. */
public interface Copies {
    /** The engine's {@link ClusterAccess} implements this, which keeps the copies out of the public API. */
    interface Source {
        Copies copies();
    }

    /** {@return the copies of an engine} Unlike the access, they stay valid after the call. */
    static Copies of(ClusterAccess access) {
        return ((Source) access).copies();
    }

    /** {@return the state of a copy} That of this node or an unknown member is whole, because nothing will arrive. */
    Copy copy(NodeIdentity member);

    /** {@return the keys of event bus consumers that a reset has dropped, and that may still return} */
    default List<KeyMutation> formerConsumers(NodeIdentity member) {
        return List.of();
    }

    /** {@return since when a dead member has been dead, here or according to the peers' reports; empty for any other} */
    default OptionalLong deadSinceNanos(NodeIdentity member) {
        return OptionalLong.empty();
    }

    /** {@return whether heartbeats of both members have arrived, and the last one of {@code member} came first} */
    default boolean fellSilentBefore(NodeIdentity member, NodeIdentity other) {
        return false;
    }
}
