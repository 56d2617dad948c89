/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogTest {
    /** There is one sample a second, as {@code TAKEN/WAITING}. An {@code S} stands for a sample after which the consumer is stalled. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "idle, 0/0 0/0 0/0 0/0, ....",
        "paused and resumed, 5/1 5/1 5/1 5/1 5/0, ..SS.",
        "paused for each message, 0/1 9/1 18/2 27/1, ....",
        "a long queue that moves fast, 0/90 100/90 200/90 300/90, ....",
        "a queue that moves slowly, 0/30 10/20 20/10 31/1 31/0, ..SS.",
        "a queue that has become short but never empty, 0/30 10/20 20/10 31/2 40/2 50/2, ..SS..",
        "two short pauses, 0/1 0/1 0/0 0/1 0/1, ....."
    })
    void aConsumerIsStalledFromALongWaitUntilItKeepsUp(String name, String samples, String expected) {
        Backlog backlog = new Backlog();
        StringBuilder states = new StringBuilder();
        for (String sample : samples.split(" ", -1)) {
            String[] counts = sample.split("/", -1);
            backlog.sample(
                    Long.parseLong(counts[0]), Long.parseLong(counts[1]), TimeUnit.SECONDS.toNanos(states.length()));
            states.append(backlog.isStalled() ? 'S' : '.');
        }
        assertThat(states.toString()).as(name).isEqualTo(expected);
    }
}
