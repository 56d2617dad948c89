/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import io.gossip.common.internal.status.BackupOrigin;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code gossip group}: inspects, backs up or restarts the Raft group. */
@Command(
        name = "group",
        description = "Inspect, back up or restart the Raft group that stores locks, counters and consistent maps.",
        mixinStandardHelpOptions = true)
public final class RaftGroupCommand {
    /** The time that a member gets to write or read all data, in addition to {@code --timeout}. */
    static final Duration DISK_TIME = Duration.ofMinutes(2);

    private RaftGroupCommand() {}

    /** {@return the command with its subcommands} */
    public static CommandLine create(CommandStreams streams) {
        return new CommandLine(new RaftGroupCommand())
                .addSubcommand(new Status(streams))
                .addSubcommand(new Summary(streams))
                .addSubcommand(new ConsistentListCommand.Locks(streams))
                .addSubcommand(new ConsistentListCommand.Maps(streams))
                .addSubcommand(new ConsistentListCommand.Counters(streams))
                .addSubcommand(new BackupCommand(streams))
                .addSubcommand(new InspectCommand(streams))
                .addSubcommand(new Restart(streams));
    }

    /** Reads a resource that has content only at a member that uses consistent data. */
    static NodeHttpClient.Response read(NodeHttpClient node, String path, Map<String, String> parameters) {
        NodeHttpClient.Response response = node.send("GET", path, parameters);
        if (!response.json().path("takes_part").asBoolean()) {
            throw new CommandException("the member at " + node.url()
                    + " does not use consistent data. Point --url at an application's member that has"
                    + " expected-members set; 'gossip node' does not support it");
        }
        return response;
    }

    @Command(
            name = "status",
            description = {
                "Show the status of the Raft group.",
                "Prints the group id, the leader, the voters and their zones, the number of rejected"
                        + " operations, the member's role, the stored log, and warnings. Exits with status 1 if consistent"
                        + " operations are failing on the contacted member."
            })
    static final class Status extends AbstractHttpApiCommand {
        Status(CommandStreams streams) {
            super(streams);
        }

        @Override
        int run(NodeHttpClient node) {
            NodeHttpClient.Response response = read(node, "/api/v1/group", Map.of());
            JsonNode group = response.json();
            StringJoiner voters = new StringJoiner(", ").setEmptyValue("none");
            group.path("voters").forEach(voter -> voters.add(text(voter)));
            show(
                    response,
                    "group:   " + text(group.path("group")) + "\nleader:  " + text(group.path("leader")) + "\nvoters:  "
                            + voters + liveVoters(group) + "\nrefused: " + text(group.path("refused")) + "\n"
                            + role(group) + zones(group)
                            + durability(group) + warnings(node, group.path("warnings"))
                            + warnings(node, group.at("/storage/problems")));
            if (group.hasNonNull("trouble")) {
                throw new CommandException(text(group.path("trouble")));
            }
            return DONE;
        }

        private static String liveVoters(JsonNode group) {
            StringJoiner live = new StringJoiner(", ").setEmptyValue("none");
            group.path("live_voters").forEach(voter -> live.add(text(voter)));
            return group.has("live_voters") ? "\nlive:    " + live : "";
        }

        private static String role(JsonNode group) {
            return group.has("role") ? "role:    " + text(group.path("role")) + "\n" : "";
        }

        private static String zones(JsonNode group) {
            StringJoiner line = new StringJoiner(", ", "zones:   ", "\n").setEmptyValue("");
            group.path("voter_zones")
                    .properties()
                    .forEach(voter -> line.add(TextTable.visible(voter.getKey()) + "=" + text(voter.getValue())));
            return line.toString();
        }

        private static String durability(JsonNode group) {
            StringBuilder lines =
                    new StringBuilder("durable: " + (group.path("durable").asBoolean() ? "yes" : "no") + "\n");
            JsonNode log = group.at("/storage/log");
            if (log.isObject()) {
                lines.append("stored:  term %s, index %s of group %s (%s) in %s\n"
                        .formatted(
                                text(log.path("term")),
                                text(log.path("index")),
                                text(log.path("group")),
                                text(log.path("state")),
                                text(group.at("/storage/directory"))));
            }
            StringJoiner awaited = new StringJoiner(", ", "awaited: ", "\n").setEmptyValue("");
            group.path("awaited_voters").forEach(voter -> awaited.add(text(voter)));
            return lines.append(awaited).toString();
        }

        private String warnings(NodeHttpClient node, JsonNode warnings) {
            StringBuilder lines = new StringBuilder();
            warnings.forEach(warning -> lines.append("warning: ")
                    .append(withCommands(node, text(warning)))
                    .append('\n'));
            return lines.toString();
        }

        private static String text(JsonNode value) {
            return value.isNull() ? "none" : TextTable.visible(value.asText());
        }
    }

    @Command(
            name = "summary",
            description = "Show the size and the limit of the consistent data, and the lag of each voter.")
    static final class Summary extends AbstractHttpApiCommand {
        Summary(CommandStreams streams) {
            super(streams);
        }

        @Override
        int run(NodeHttpClient node) {
            NodeHttpClient.Response response = read(node, "/api/v1/consistent", Map.of());
            JsonNode summary = response.json();
            StringBuilder totals = new StringBuilder();
            for (String field : List.of("source", "leader", "locks", "maps", "counters")) {
                totals.append("%-10s%s\n".formatted(field + ":", Status.text(summary.path(field))));
            }
            totals.append("bytes:    %s of %s\n\n"
                    .formatted(
                            summary.path("bytes").asLong(),
                            summary.path("limit_bytes").asLong()));
            TextTable table = new TextTable("MEMBER", "ROLE", "LAG", "SILENCE");
            for (JsonNode replica : summary.path("replicas")) {
                String role = replica.path("votes").asBoolean() ? "voter" : "learner";
                table.row(
                        replica.path("node_id").asText(),
                        replica.path("node_id").equals(summary.path("leader")) ? "leader" : role,
                        replica.path("lag").asText("-"),
                        replica.hasNonNull("silence_ms")
                                ? replica.path("silence_ms").asLong() + " ms"
                                : "-");
            }
            return show(response, totals + table.toString());
        }
    }

    @Command(
            name = "restart",
            description = {
                "Start a new Raft group from the data of the contacted member, or from a backup.",
                "Without --from, use this only if the quorum is permanently lost or the cluster has two groups. All"
                        + " locks are released, and the most recent acknowledged writes may be lost. Never run it"
                        + " while the lost voters might still be running."
            })
    static final class Restart extends AbstractHttpApiCommand {
        @Option(
                names = "--node",
                paramLabel = "ID",
                required = true,
                description = "Node id of the contacted member, as a confirmation. All other members continue from its"
                        + " maps and counters.")
        String nodeId = "";

        @Option(
                names = "--allow-empty",
                description = "Restart even if the member has no data and sees no voter. All consistent maps and"
                        + " counters are lost.")
        boolean allowEmpty;

        @Option(
                names = "--from",
                paramLabel = "FILE",
                description = "Name of a backup in the contacted member's consistent-data-dir. Its maps and counters"
                        + " replace the current ones, even if the group works. Contact its leader.")
        @Nullable
        String file;

        Restart(CommandStreams streams) {
            super(streams);
        }

        @Override
        int run(NodeHttpClient node) {
            NodeHttpClient.Response response = node.withExtraTime(DISK_TIME)
                    .send(
                            "POST",
                            "/api/v1/group/restart",
                            parameters("node_id", nodeId, "allow_empty", String.valueOf(allowEmpty), "from", file));
            String own = response.json().path("data_kept").asBoolean() ? "with its maps and counters" : "empty";
            String data = file == null ? own : "from " + TextTable.visible(file);
            JsonNode backup = response.json().path("backup");
            show(
                    response,
                    "restarted the Raft group on " + TextTable.visible(nodeId) + ", " + data + "\n" + origin(backup));
            if (backup.path("other_cluster").asBoolean()) {
                streams.printError("warning: the backup is from another cluster. If that was a mistake, pass the former"
                        + " log, raft.log.retired-* in this member's consistent-data-dir, to --from");
            }
            return DONE;
        }

        private static String origin(JsonNode backup) {
            if (!backup.isObject()) {
                return "";
            }
            BackupOrigin origin = new BackupOrigin(
                    backup.path("cluster_id").asText(""),
                    backup.path("group").asText(),
                    backup.hasNonNull("time")
                            ? Instant.parse(backup.path("time").asText()).toEpochMilli()
                            : 0,
                    backup.path("stale").asBoolean());
            return TextTable.visible(origin.describe(System.currentTimeMillis())) + "\n";
        }
    }
}
