/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.LineFeed;
import io.gossip.cli.client.NodeClient;
import io.gossip.cli.client.ServerSentEvents;
import io.gossip.cli.console.Streams;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code gossip events}: follows what changes. */
@Command(
        name = "events",
        description =
                "Print what changes from now on, a line each, until interrupted. After a broken connection it goes"
                        + " on where it was.")
public final class EventsCommand extends OperatorCommand {
    private final EventLines text = new EventLines(Clock.systemUTC());
    private String lastId = "";

    public EventsCommand(Streams streams) {
        super(streams);
    }

    @Override
    int run(NodeClient node) {
        Retries retries = new Retries(streams);
        return retries.keepOn(() -> {
            follow(node).ifPresent(retries::pauseFor);
            retries.pause();
        });
    }

    /** Prints until the stream ends. {@return how long to wait before coming back, if the node said so} */
    private Optional<Duration> follow(NodeClient node) {
        Map<String, String> headers = lastId.isEmpty() ? Map.of() : Map.of("Last-Event-ID", lastId);
        ServerSentEvents events = new ServerSentEvents(lastId);
        try (LineFeed lines = new LineFeed(node.open("/api/v1/events", headers))) {
            for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
                events.line(line.get()).ifPresent(this::print);
                lastId = events.lastId();
            }
        }
        return events.reconnectionTime();
    }

    private void print(ServerSentEvents.Event event) {
        text.of(event, json).forEach(streams::line);
    }
}
