/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.state.KeyMutation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** Records the streams, blocks and operations that the reader finds in one datagram. */
final class DissectionRecorder implements DatagramParseObserver {
    private final Deque<Dissection.Stream> streams = new ArrayDeque<>();
    private final List<Dissection.Op> ops = new ArrayList<>();
    private final List<SeenBlock> blocks = new ArrayList<>();

    /** A block whose content has not been copied out of its stream yet. */
    private record SeenBlock(int offset, Compression compression, int wireLength, int contentLength) {}

    /** Removes and returns the next stream of the datagram. */
    Dissection.Stream nextStream() {
        return streams.removeFirst();
    }

    List<Dissection.Op> ops() {
        return ops;
    }

    @Override
    public void block(int offset, Compression compression, int wireLength, int contentLength) {
        blocks.add(new SeenBlock(offset, compression, wireLength, contentLength));
    }

    @Override
    public void streamEnd(byte[] content, int length) {
        List<Dissection.Block> finished = new ArrayList<>(blocks.size());
        int from = 0;
        for (SeenBlock seen : blocks) {
            int to = from + seen.contentLength();
            finished.add(new Dissection.Block(
                    seen.offset(), seen.compression(), seen.wireLength(), Arrays.copyOfRange(content, from, to)));
            from = to;
        }
        blocks.clear();
        streams.addLast(new Dissection.Stream(finished, Arrays.copyOf(content, length)));
    }

    @Override
    public void node(NodeIdentity identity, long lastGcVersion, long fromVersionExcluded) {
        ops.add(new Dissection.Op.Node(identity, lastGcVersion, fromVersionExcluded));
    }

    @Override
    public void keyValue(KeyMutation mutation) {
        ops.add(new Dissection.Op.KeyValue(mutation));
    }

    @Override
    public void maxVersion(long maxVersion) {
        ops.add(new Dissection.Op.SetMaxVersion(maxVersion));
    }
}
