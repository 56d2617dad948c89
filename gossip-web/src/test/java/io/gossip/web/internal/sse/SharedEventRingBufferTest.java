/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.KeysPublication;
import io.gossip.web.FakeNode;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SharedEventRingBufferTest {
    private static KeysPublication publication(long sequence, int bytes) {
        KeyChange change = new KeyChange("", "v".repeat(bytes), sequence, KeyChange.Kind.SET);
        return new KeysPublication(sequence, "c", FakeNode.SELF, false, sequence, 0, List.of(change));
    }

    @Test
    void keepsTheLatestEventsWithinItsBytesAndAlwaysTheLast() {
        SharedEventRingBuffer log = new SharedEventRingBuffer(10_000);
        log.restart(7, 41);
        assertThat(log.holdsAllAfter(41)).isTrue();
        assertThat(log.holdsAllAfter(40)).isFalse();
        for (long sequence = 42; sequence < 142; sequence++) {
            log.add(publication(sequence, 1_000));
        }

        assertThat(log.bytes()).isBetween(8_000L, 10_000L);
        assertThat(log.lastSequence()).isEqualTo(141);
        assertThat(log.at(141)).isNotNull();
        assertThat(log.at(42)).isNull();
        assertThat(log.at(142)).isNull();
        assertThat(log.holdsAllAfter(141)).isTrue();
        assertThat(log.holdsAllAfter(142)).isFalse();
        assertThat(log.holdsAllAfter(100)).isFalse();
        log.add(publication(142, 50_000));
        assertThat(log.holdsAllAfter(141)).isTrue();
        assertThat(log.holdsAllAfter(140)).isFalse();
    }

    @Test
    void keepsNoMoreThanItsNumberOfEvents() {
        SharedEventRingBuffer log = new SharedEventRingBuffer(Long.MAX_VALUE);
        log.restart(7, 0);
        for (long sequence = 1; sequence <= SharedEventRingBuffer.MAX_EVENTS + 10; sequence++) {
            log.add(publication(sequence, 0));
        }

        assertThat(log.at(10)).isNull();
        assertThat(log.at(11)).isNotNull();
        assertThat(log.holdsAllAfter(10)).isTrue();
        assertThat(log.holdsAllAfter(9)).isFalse();
    }

    @Test
    void joinsEncodedEventsIntoOneSharedBufferOfAtMostAChunk() {
        SharedEventRingBuffer log = new SharedEventRingBuffer(Long.MAX_VALUE);
        log.restart(7, 0);
        List<String> frames = List.of("a", "b".repeat(9_000), "c".repeat(9_000), "d", "e".repeat(20_000), "f", "g");
        for (int sequence = 1; sequence <= frames.size() + 1; sequence++) {
            log.add(publication(sequence, 0));
        }
        for (int at = 0; at < frames.size(); at++) {
            ChunkedBodyBuilder frame = new ChunkedBodyBuilder();
            frame.append(frames.get(at));
            log.setFrame(Objects.requireNonNull(log.at(at + 1)), frame.finish());
        }

        List<SharedEventRingBuffer.Batch> batches = batches(log);

        assertThat(batches).extracting(SharedEventRingBuffer.Batch::events).containsExactly(2, 2, 1, 2);
        assertThat(batches).extracting(batch -> batch.buffers().size()).containsExactly(1, 1, 2, 1);
        assertThat(batches.stream()
                        .flatMap(batch -> batch.buffers().stream())
                        .map(Buffer::toString)
                        .collect(Collectors.joining()))
                .isEqualTo(String.join("", frames));
        assertThat(batches(log).get(0)).isSameAs(batches.get(0));
    }

    /** Reads the log as a stream does, up to the first event that is not encoded. */
    private static List<SharedEventRingBuffer.Batch> batches(SharedEventRingBuffer log) {
        List<SharedEventRingBuffer.Batch> all = new ArrayList<>();
        long next = 1;
        while (true) {
            SharedEventRingBuffer.Batch batch = log.batchFrom(Objects.requireNonNull(log.at(next)));
            if (batch == null) {
                return all;
            }
            all.add(batch);
            next += batch.events();
        }
    }

    @Test
    void countsTheFrameSizeAfterEncoding() {
        SharedEventRingBuffer log = new SharedEventRingBuffer(10_000);
        log.restart(7, 0);
        log.add(publication(1, 1_000));
        SharedEventRingBuffer.Entry entry = Objects.requireNonNull(log.at(1));
        log.setFrame(entry, new SharedResponseChunks(List.of(Buffer.buffer("x".repeat(3_000)))));

        assertThat(log.bytes()).isBetween(3_000L, 3_500L);
        assertThat(entry.publication()).isNull();
        log.restart(8, 0);
        log.setFrame(entry, new SharedResponseChunks(List.of()));
        assertThat(log.bytes()).isZero();
    }
}
