/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gossip group locks}, {@code maps} and {@code counters}, which differ only in their columns. */
abstract class ConsistentListCommand extends AbstractHttpApiCommand {
    private static final int MAX_PAGE = 1_000;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "List only names that start with PREFIX.")
    @Nullable
    String prefix;

    @Option(names = "--after", paramLabel = "NAME", description = "List only names that follow NAME.")
    @Nullable
    String after;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "List at most N names (default: 100). With --json, each page of up to 1,000 is one line.")
    int limit = 100;

    @Spec
    @Nullable
    CommandSpec spec;

    private final List<String> fields;

    ConsistentListCommand(CommandStreams streams, String... fields) {
        super(streams);
        this.fields = List.of(fields);
    }

    @Override
    final int run(NodeHttpClient node) {
        CommandSpec self = Objects.requireNonNull(spec);
        if (limit < 1) {
            throw new ParameterException(self.commandLine(), "--limit must be at least 1, but is " + limit);
        }
        TextTable table = new TextTable(
                fields.stream().map(field -> field.toUpperCase(Locale.ROOT)).toArray(String[]::new));
        String next = after;
        int remaining = limit;
        do {
            NodeHttpClient.Response response = RaftGroupCommand.read(
                    node,
                    "/api/v1/consistent/" + self.name(),
                    parameters(
                            "prefix", prefix, "after", next, "limit", String.valueOf(Math.min(remaining, MAX_PAGE))));
            show(response, "");
            for (JsonNode item : response.json().path(self.name())) {
                table.row(
                        fields.stream().map(field -> item.path(field).asText()).toArray(String[]::new));
                remaining--;
            }
            next = response.json().path("next").textValue();
        } while (next != null && remaining > 0);
        if (!json) {
            streams.print(table.toString());
        }
        if (next != null) {
            boolean isShownAsItIs = TextTable.visible(next).equals(next);
            streams.printError("more " + self.name() + " follow. Raise --limit"
                    + (isShownAsItIs ? ", or pass the last name to --after" : ""));
        }
        String trouble = RaftGroupCommand.read(node, "/api/v1/group", Map.of())
                .json()
                .path("trouble")
                .textValue();
        if (trouble != null) {
            streams.printError("this listing may be out of date: " + withCommands(node, TextTable.visible(trouble)));
        }
        return DONE;
    }

    @Command(
            name = "locks",
            description = "List the held locks, with their holders, fencing tokens and numbers of waiters.")
    static final class Locks extends ConsistentListCommand {
        Locks(CommandStreams streams) {
            super(streams, "name", "holder", "token", "waiters");
        }
    }

    @Command(name = "maps", description = "List the consistent maps and their sizes, without keys or values.")
    static final class Maps extends ConsistentListCommand {
        Maps(CommandStreams streams) {
            super(streams, "name", "entries", "bytes");
        }
    }

    @Command(name = "counters", description = "List the counters and their sizes, without values.")
    static final class Counters extends ConsistentListCommand {
        Counters(CommandStreams streams) {
            super(streams, "name", "bytes");
        }
    }
}
