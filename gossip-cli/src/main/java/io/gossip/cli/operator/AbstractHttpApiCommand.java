/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.ConnectionOptions;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import io.gossip.cli.doctor.DiagnosisReader;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base class of commands that call a member's HTTP API. It provides the connection options and {@code --json}. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
abstract class AbstractHttpApiCommand implements Callable<Integer> {
    static final int DONE = 0;

    @Option(names = "--json", description = "Print JSON instead of text.")
    boolean json;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    final CommandStreams streams;

    AbstractHttpApiCommand(CommandStreams streams) {
        this.streams = streams;
    }

    /**
     * Sends the command's requests and prints the result.
     *
     * @return the exit status
     */
    abstract int run(NodeHttpClient node);

    /** {@return whether the command changes whichever member it reaches} */
    boolean changesUnnamedMember() {
        return false;
    }

    @Override
    public final Integer call() {
        NodeHttpClient node = connection.connect();
        try {
            if (changesUnnamedMember() && !connection.hasUrl()) {
                CopiesOnHost.requireNone(node);
            }
            return run(node);
        } catch (CommandException failure) {
            String message = String.valueOf(failure.getMessage());
            String completed = withCommands(node, message);
            throw completed.equals(message) ? failure : new CommandException(completed, failure);
        }
    }

    /** {@return a message of the member, with commands that the user can paste} */
    final String withCommands(NodeHttpClient node, String message) {
        return connection.addTo(new DiagnosisReader(node).addressRestart(message));
    }

    /** Prints the raw response if {@code --json} is set, and the given text otherwise. */
    final int show(NodeHttpClient.Response response, String asText) {
        if (json) {
            streams.json(response.text().strip());
        } else {
            streams.print(asText);
        }
        return DONE;
    }

    /** {@return query parameters from alternating names and values, omitting those whose value is null} */
    static Map<String, String> parameters(@Nullable String... namesAndValues) {
        Map<String, String> parameters = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            String value = namesAndValues[i + 1];
            if (value != null) {
                parameters.put(String.valueOf(namesAndValues[i]), value);
            }
        }
        return parameters;
    }

    /** {@return a member's identity in the form {@code NAME, generation N, at HOST:PORT,}} */
    static String identity(JsonNode id) {
        return TextTable.visible(id.path("node_id").asText()) + ", generation "
                + id.path("generation_id").asText() + ", at "
                + id.path("gossip_advertise_addr").asText() + ",";
    }
}
