/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import io.gossip.common.internal.status.BackupOrigin;
import io.gossip.consistent.internal.state.StateTotals;
import io.gossip.consistent.internal.storage.Inspection;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The printed summary of a backup or a Raft log that a command has checked. It has no name, key or value.
 *
 * @param clusterId its cluster, or null if that is unknown
 * @param millis when the backup was taken, or the log was last written
 */
record FileReport(
        Path file, Inspection inspection, @Nullable String clusterId, long millis) {
    static FileReport of(Path backup, Inspection inspection) {
        return new FileReport(
                backup,
                inspection,
                inspection.origin().clusterId(),
                inspection.origin().millis());
    }

    void print(CommandStreams streams, boolean asJson) {
        if (asJson) {
            streams.json(json().toString());
        } else {
            streams.print(text());
        }
        if (inspection.origin().isStale()) {
            streams.printError("warning: this is the state of one member, which no quorum has confirmed. It may be"
                    + " outdated, and may have writes that were never acknowledged");
        }
    }

    private ObjectNode json() {
        Inspection.Position position = inspection.position();
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("file", file.toString())
                .put("kind", position == null ? "backup" : "log")
                .put("cluster_id", clusterId)
                .put("group", inspection.origin().group())
                .put("time", Instant.ofEpochMilli(millis).toString());
        if (position == null) {
            json.put("stale", inspection.origin().isStale());
        } else {
            json.put("term", position.term()).put("index", position.index());
        }
        StateTotals totals = inspection.totals();
        return json.put("maps", totals.maps())
                .put("entries", totals.entries())
                .put("counters", totals.counters())
                .put("bytes", totals.bytes());
    }

    private String text() {
        ObjectNode json = json();
        Inspection.Position position = inspection.position();
        String group = inspection.origin().group();
        StringBuilder lines = new StringBuilder()
                .append(line("file", file.toString()))
                .append(line("kind", json.path("kind").asText()))
                .append(line("cluster", clusterId == null ? "unknown" : clusterId))
                .append(line("group", group.isEmpty() ? "none" : group));
        if (position != null) {
            lines.append(line("position", "term " + position.term() + ", index " + position.index()));
        }
        lines.append(line("time", BackupOrigin.describeTime(millis, System.currentTimeMillis())));
        for (String total : List.of("maps", "entries", "counters", "bytes")) {
            lines.append(line(total, json.path(total).asText()));
        }
        return lines.toString();
    }

    private static String line(String label, String value) {
        return "%-10s%s\n".formatted(label + ":", TextTable.visible(value));
    }
}
