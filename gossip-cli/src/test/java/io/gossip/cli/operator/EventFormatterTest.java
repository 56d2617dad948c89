/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.client.ServerSentEventParser;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the text and JSON formats of events. */
final class EventFormatterTest {
    private final EventFormatter lines =
            new EventFormatter(Clock.fixed(Instant.parse("2026-11-21T12:00:00.5Z"), ZoneOffset.UTC));

    @Test
    void printsALineForEachChange() {
        String node = "{\"node_id\":\"o\\u001bne\",\"generation_id\":18446744073709551615,"
                + "\"gossip_advertise_addr\":\"10.0.0.1:7\"}";
        ServerSentEventParser.Event keys = new ServerSentEventParser.Event(
                "keys",
                "7-3",
                "{\"node\":" + node + ",\"reset\":true,\"changes\":["
                        + "{\"key\":\"a\",\"value\":\"x\\ny\",\"version\":3,\"status\":\"Set\"},"
                        + "{\"key\":\"b\",\"value\":\"\",\"version\":4,\"status\":\"Delete\"}]}");

        assertThat(lines.of(keys, false))
                .containsExactly(
                        "2026-11-21T12:00:00Z cleared o\\u001bne: all keys were reset, the current keys follow",
                        "2026-11-21T12:00:00Z set o\\u001bne a version 3 = x\\u000ay",
                        "2026-11-21T12:00:00Z delete o\\u001bne b version 4");
        ServerSentEventParser.Event members = new ServerSentEventParser.Event(
                "members", "7-4", "{\"joined\":[" + node + "],\"alive\":[" + node + "]}");
        assertThat(lines.of(members, false))
                .containsExactly(
                        "2026-11-21T12:00:00Z joined o\\u001bne generation 18446744073709551615 at 10.0.0.1:7",
                        "2026-11-21T12:00:00Z alive o\\u001bne generation 18446744073709551615 at 10.0.0.1:7");
        assertThat(lines.of(members, true))
                .singleElement()
                .asString()
                .startsWith("{\"event\":\"members\",\"id\":\"7-4\",\"data\":{\"joined\":[")
                .contains("18446744073709551615");
    }

    @Test
    void printsEventThatIsNotJson() {
        assertThat(lines.of(new ServerSentEventParser.Event("new", "1", "{"), false))
                .isEqualTo(List.of("2026-11-21T12:00:00Z new {"));
        assertThat(lines.of(new ServerSentEventParser.Event("new", "1", "{"), true))
                .isEqualTo(List.of("{\"event\":\"new\",\"id\":\"1\",\"data\":\"{\"}"));
    }
}
