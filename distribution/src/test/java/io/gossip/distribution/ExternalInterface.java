/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Lists the program's external interface by querying it: commands, options, exit statuses, settings, HTTP routes with
 * their response fields, and meters. The settings and meters include those that only an {@link Application} has. Each
 * item is one line.
 */
final class ExternalInterface {
    private static final Pattern COMMANDS = Pattern.compile("(?m)^ {2}([a-z-]+(?:, [a-z-]+)*) {2}");
    private static final Pattern ROOT_COMPLETIONS =
            Pattern.compile("(?s)function _picocli_gossip\\(\\).*?flag_opts=(.*?arg_opts=[^\\n]*)");
    private static final Pattern OPTION =
            Pattern.compile("(?m)^ {2,6}(?:-\\w, )?(--[\\w-]+(?:=[^\\s,]+)?(?:, --[\\w-]+)*)");
    private static final Pattern NAME = Pattern.compile("--[\\w-]+");
    private static final Pattern SETTING = Pattern.compile(
            "(?ms)^#### `([\\w-]+)`$.*?^Value: .*?(?: Only: ([^.\\n]+)\\.)?(?: JSON: `([\\w.]+)`\\.)?$");
    private static final Pattern METER = Pattern.compile("(?m)^(gossip_\\w+)(?:\\{(.*)})? ");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");
    private static final List<String> EXITS = List.of(
            "--version",
            "decode --hex 53b0000200",
            "decode --hex 53b1000200",
            "no-such-command",
            "node --no-such-option",
            "node --fanout=none",
            "get color --url=http://127.0.0.1:1");

    private final Path program;
    private final SortedSet<String> lines = new TreeSet<>();

    private ExternalInterface(Path program) {
        this.program = program;
    }

    static SortedSet<String> of(Path program, Path dataDirectory) throws IOException, InterruptedException {
        ExternalInterface outside = new ExternalInterface(program);
        outside.readHelp();
        outside.readExits();
        outside.readSettings();
        outside.readServer(dataDirectory);
        outside.readMeters(Application.meters());
        return outside.lines;
    }

    private void readHelp() {
        String help = SourceTree.run(List.of(program.toString(), "--help"));
        COMMANDS.matcher(help)
                .results()
                .flatMap(line -> Stream.of(line.group(1).split(", ", -1)))
                .forEach(command ->
                        readOptions(command + " ", SourceTree.run(List.of(program.toString(), command, "--help"))));
        // The help does not repeat the options that work without a command.
        ROOT_COMPLETIONS
                .matcher(SourceTree.run(List.of(program.toString(), "generate-completion")))
                .results()
                .flatMap(options -> NAME.matcher(options.group(1)).results())
                .forEach(name -> lines.add("option " + name.group()));
    }

    private void readOptions(String command, String help) {
        Matcher options = OPTION.matcher(help);
        while (options.find()) {
            NAME.matcher(options.group(1)).results().forEach(name -> lines.add("option " + command + name.group()));
        }
    }

    private void readExits() throws IOException, InterruptedException {
        for (String arguments : EXITS) {
            List<String> command = new ArrayList<>(List.of(program.toString()));
            command.addAll(List.of(arguments.split(" ")));
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            lines.add("exit " + process.waitFor() + " of " + arguments);
        }
    }

    /** The table has every row of the option tables. A line without a component is a setting of the program. */
    private void readSettings() {
        String table = SourceTree.run(List.of(program.toString(), "config", "--table"));
        Matcher settings = SETTING.matcher(table);
        while (settings.find()) {
            String setting = "setting " + settings.group(1);
            String components = Objects.requireNonNullElse(settings.group(2), "program, verticle, cluster manager");
            for (String component : components.split(", ", -1)) {
                lines.add(component.equals("program") ? setting : setting + " of the " + component);
            }
            if (settings.group(3) != null) {
                lines.add(setting + " as " + settings.group(3));
            }
        }
    }

    private void readServer(Path dataDirectory) throws IOException, InterruptedException {
        // Only a member with a data directory has the meters of the store.
        List<String> arguments = List.of(
                "node",
                "--listen-addr=127.0.0.1:0",
                "--gossip-addr=127.0.0.1:0",
                "--node-id=member",
                "--data-dir=" + dataDirectory);
        try (Program member = Program.start(program, arguments, Map.of())) {
            new Api(Manifests.tree(get(member, "/openapi.json"))).read();
            readMeters(get(member, "/metrics"));
        }
    }

    private void readMeters(String scrape) {
        Matcher meters = METER.matcher(scrape);
        while (meters.find()) {
            String labels = meters.group(2) == null ? "" : meters.group(2);
            lines.add("meter " + meters.group(1)
                    + LABEL.matcher(labels)
                            .results()
                            .map(label -> label.group(1))
                            .sorted()
                            .collect(Collectors.joining(",", "{", "}")));
        }
    }

    private static String get(Program member, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + member.port() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString(UTF_8))
                .body();
    }

    /** Lists the routes with their parameters, statuses and response fields. */
    private final class Api {
        private final JsonNode document;

        Api(JsonNode document) {
            this.document = document;
        }

        void read() {
            document.path("paths")
                    .properties()
                    .forEach(path -> path.getValue()
                            .properties()
                            .forEach(method -> readRequest(method.getKey() + " " + path.getKey(), method.getValue())));
        }

        private void readRequest(String request, JsonNode description) {
            description
                    .path("parameters")
                    .forEach(parameter -> lines.add("http " + request + " ?"
                            + resolved(parameter).path("name").asString()));
            description.path("responses").properties().forEach(response -> {
                String answer = "http " + request + " " + response.getKey();
                lines.add(answer);
                resolved(response.getValue())
                        .path("content")
                        .path("application/json")
                        .properties()
                        .forEach(content -> readFields(answer + " ", content.getValue(), Set.of()));
            });
        }

        private void readFields(String place, JsonNode schema, Set<JsonNode> around) {
            JsonNode here = resolved(schema);
            if (around.contains(here)) {
                return;
            }
            Set<JsonNode> inside = new HashSet<>(around);
            inside.add(here);
            for (String all : List.of("allOf", "anyOf", "oneOf")) {
                here.path(all).forEach(part -> readFields(place, part, inside));
            }
            readFields(place + "[]", here.path("items"), inside);
            here.path("properties").properties().forEach(field -> {
                String name = place + "." + field.getKey();
                lines.add(name);
                readFields(name, field.getValue(), inside);
            });
        }

        private JsonNode resolved(JsonNode node) {
            String reference = node.path("$ref").asString("");
            return reference.isEmpty() ? node : resolved(document.at(reference.substring(1)));
        }
    }
}
