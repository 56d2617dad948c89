/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.state.KeyMutation;

/**
 * Receives the blocks and operations that the reader finds. The dissector records them, and normal decoding ignores
 * them.
 */
interface DatagramParseObserver {
    /** The observer that ignores everything. */
    DatagramParseObserver NONE = new DatagramParseObserver() {};

    /** Called after each block. Its content is the last {@code contentLength} bytes of the stream so far. */
    default void block(int offset, Compression compression, int wireLength, int contentLength) {}

    /** Called at the end of a stream. Its content is the first {@code length} bytes, valid only during the call. */
    default void streamEnd(byte[] content, int length) {}

    /** Called for each node operation. */
    default void node(NodeIdentity identity, long lastGcVersion, long fromVersionExcluded) {}

    /** Called for each key-value operation. */
    default void keyValue(KeyMutation mutation) {}

    /** Called for each set-max-version operation. */
    default void maxVersion(long maxVersion) {}
}
