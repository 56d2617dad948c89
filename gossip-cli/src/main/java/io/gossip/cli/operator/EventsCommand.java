/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.BackgroundLineReader;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.client.ServerSentEventParser;
import io.gossip.cli.console.CommandStreams;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code gossip events}: streams membership and key changes. */
@Command(
        name = "events",
        description = {
            "Stream membership and key changes.",
            "Prints one line per change until interrupted. If the connection breaks, reconnects and"
                    + " resumes after the last event received."
        })
public final class EventsCommand extends AbstractHttpApiCommand {
    private final EventFormatter text = new EventFormatter(Clock.systemUTC());
    private String lastId = "";

    public EventsCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        WatchModeRetryLoop loop = new WatchModeRetryLoop(streams);
        return loop.run(() -> {
            follow(node).ifPresent(loop::setDelay);
            loop.pause();
        });
    }

    /** Prints events until the stream ends. Returns the reconnection delay, if the member has set one. */
    private Optional<Duration> follow(NodeHttpClient node) {
        Map<String, String> headers = lastId.isEmpty() ? Map.of() : Map.of("Last-Event-ID", lastId);
        ServerSentEventParser events = new ServerSentEventParser(lastId);
        try (BackgroundLineReader lines = new BackgroundLineReader(node.open("/api/v1/events", headers))) {
            for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
                events.line(line.get()).ifPresent(this::print);
                lastId = events.lastId();
            }
        }
        return events.reconnectionTime();
    }

    private void print(ServerSentEventParser.Event event) {
        text.of(event, json).forEach(streams::line);
    }
}
