/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameException;
import io.gossip.messaging.internal.frame.FrameReader;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutgoingFrameBatcherTest {
    private static final PeerId PEER = new PeerId("a", 1, 1);

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100, 4_097, 15_000})
    void preservesSmallAndLargeFramesAcrossSplits(int pieceBytes) throws FrameException {
        List<Frame> sent = new ArrayList<>();
        for (int length : List.of(10_000, 0, 10, 4_096, 4_097, 20_000, 1)) {
            Buffer payload = Buffer.buffer(Character.toString('a' + sent.size()).repeat(length));
            sent.add(new Frame.Data(PEER, PEER, false, sent.size() + 1L, 0, Frame.Kind.PLAIN, 0, 0, false, payload));
            sent.add(new Frame.Alive());
        }
        OutgoingFrameBatcher batch = new OutgoingFrameBatcher();
        sent.forEach(batch::add);
        int length = batch.bytes();
        Buffer bytes = batch.take();

        FrameReader reader = new FrameReader();
        List<Frame> read = new ArrayList<>();
        for (int at = 0; at < length; at += pieceBytes) {
            reader.add(bytes.getBuffer(at, Math.min(length, at + pieceBytes)));
            if (at / pieceBytes % 3 == 0) { // a paused connection receives more bytes before it reads
                readAll(reader, read);
            }
        }
        readAll(reader, read);

        assertThat(read).isEqualTo(sent);
        assertThat(batch.bytes()).isZero();
    }

    private static void readAll(FrameReader reader, List<Frame> read) throws FrameException {
        for (Frame frame = reader.next(1 << 20); frame != null; frame = reader.next(1 << 20)) {
            read.add(frame);
        }
    }
}
