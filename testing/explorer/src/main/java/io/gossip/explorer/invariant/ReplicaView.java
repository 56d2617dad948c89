/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The present state of one replica in one process. */
public interface ReplicaView extends Log {
    /** {@return the name of the process} */
    String process();

    boolean leads();

    /** {@return the index up to which it has applied the log} With a disk, that counts its own unflushed entries. */
    long commitIndex();

    /** {@return the voters of its latest configuration} The result does not change. */
    Collection<?> voters();

    /** {@return whether a response of another voter has arrived so recently that this replica may take it for working} */
    boolean hears(Object voter);

    /** {@return the operation of an entry after the snapshot, in a form that {@code equals} can compare} */
    Object operationAt(long index);

    /** {@return a hash of its state machine, which ignores what replicas may differ in} */
    long fingerprint();

    /** {@return what a power cut would certainly leave of it; null if it lives in memory} */
    @Nullable
    Log stored();
}
