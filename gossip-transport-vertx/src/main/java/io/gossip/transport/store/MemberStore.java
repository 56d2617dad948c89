/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.store;

import java.io.IOException;
import java.util.List;

/**
 * Durable storage for the state of one node across restarts.
 *
 * <p>Implementations must keep this contract:
 *
 * <ol>
 * <li>An open store is exclusive. A second attempt to open it fails with a message that says what to change.
 * <li>When {@link #append} returns, its records survive a crash of the process or the machine.
 * <li>An interrupted {@code append} leaves a prefix of its records.
 * <li>The records of a failed {@code append} are retained while the store is open. The next successful call, even with
 * an empty list, makes them durable too.
 * <li>{@link #open} tolerates a last write that a crash has torn. It fails on other damage, and changes nothing.
 * <li>A closed store can be opened again.
 * </ol>
 *
 * <p>Error messages use {@code toString()} to name the store.
 *
 * <p><b>Threads:</b> calls never overlap. Each runs on a thread that may block, but not always on the same one.
 */
public interface MemberStore {
    /**
     * Acquires the store exclusively and reads it.
     *
     * @return the state that the previous run left
     * @throws IOException if the store cannot be used, is damaged, or was written by a later release. The message is
     *     one line that names the store and says what to change
     */
    MemberMemory open() throws IOException;

    /**
     * Makes records durable, in order.
     *
     * @param records the records, possibly none. After a large backlog they may include {@link MemberRecord.OnlyKeys},
     *     which stands for a {@link MemberRecord.KeyGone} of every other stored key
     * @throws IOException if the records are not durable
     */
    void append(List<MemberRecord> records) throws IOException;

    /** Releases the store. Does nothing if it is not open. */
    void close();
}
