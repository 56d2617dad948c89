/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.client.ServerSentEventParser.Event;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests each rule of the HTML standard, §9.2.6. */
final class ServerSentEventParserTest {
    private final ServerSentEventParser events = new ServerSentEventParser("");

    private List<Event> read(String... lines) {
        return List.of(lines).stream()
                .map(events::line)
                .flatMap(Optional::stream)
                .toList();
    }

    @Test
    void idTakesEffectWhenEventIsComplete() {
        assertThat(read("event: keys", "id: 7-1", "data: {}", "")).containsExactly(new Event("keys", "7-1", "{}"));

        assertThat(read("event: keys", "id: 7-2", "data: {}")).isEmpty();

        assertThat(events.lastId()).isEqualTo("7-1");
    }

    @Test
    void idWithoutDataTakesEffectWithoutEvent() {
        assertThat(read("id: 7-1", "", ": keep alive", "")).isEmpty();

        assertThat(events.lastId()).isEqualTo("7-1");
        assertThat(read("data: x", "")).containsExactly(new Event("message", "7-1", "x"));
    }

    @Test
    void emptyIdResetsAndIdWithNulIsIgnored() {
        read("id: 7-1", "");
        read("id: 7\u00002", "");
        assertThat(events.lastId()).isEqualTo("7-1");

        read("id", "");
        assertThat(events.lastId()).isEmpty();
    }

    @Test
    void joinsDataLinesAndStripsOneSpace() {
        assertThat(read("data:a", "data:  b", "data", "", "data", "", "event: keys", "", "data: c", ""))
                .extracting(Event::data)
                .containsExactly("a\n b\n", "", "c");
    }

    @Test
    void skipsByteOrderMarkOnlyOnFirstLine() {
        assertThat(read("\uFEFFdata: a", "", "\uFEFFdata: b", "")).hasSize(1);
    }

    @Test
    void parsesReconnectionTime() {
        read("retry: soon", "retry: -5", "retry: 1.5");
        assertThat(events.reconnectionTime()).isEmpty();

        read("retry: 1500");
        assertThat(events.reconnectionTime()).contains(Duration.ofMillis(1500));
    }
}
