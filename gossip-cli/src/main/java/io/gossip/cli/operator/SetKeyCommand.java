/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip set}: sets a key of the contacted member. */
@Command(name = "set", description = "Set a key of the contacted member.")
public final class SetKeyCommand extends AbstractHttpApiCommand {
    private static final String FROM_INPUT = "-";
    private static final int MAX_BYTES = 256 * 1024; // the limit of the HTTP API

    @Parameters(index = "0", paramLabel = "KEY", description = "The key to set.")
    String key = "";

    @Parameters(
            index = "1",
            paramLabel = "VALUE|-",
            description = "The value, or - to read all of standard input as UTF-8, including line breaks.")
    String value = "";

    @Option(names = "--ttl", description = "Let the key expire after the tombstone grace period.")
    boolean ttl;

    public SetKeyCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    boolean changesUnnamedMember() {
        return true;
    }

    @Override
    int run(NodeHttpClient node) {
        byte[] bytes = value.equals(FROM_INPUT) ? input() : value.getBytes(StandardCharsets.UTF_8);
        Map<String, String> parameters = parameters("key", key, "ttl", ttl ? "true" : null);
        NodeHttpClient.Response response =
                node.send("PUT", "/api/v1/keys", parameters, BodyPublishers.ofByteArray(bytes));
        return show(
                response,
                TextTable.visible(key) + ": " + response.json().path("outcome").asText() + ", version "
                        + response.json().path("version").asText() + "\n");
    }

    private byte[] input() {
        try {
            byte[] bytes = streams.in().readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CommandException("the value on standard input exceeds the limit of " + MAX_BYTES
                        + " bytes. Store large data elsewhere, and set a reference to it");
            }
            return bytes;
        } catch (IOException unreadable) {
            throw new CommandException("cannot read standard input: " + unreadable.getMessage()
                    + ". Check the pipe or redirection, or pass the value as an argument instead of -");
        }
    }
}
