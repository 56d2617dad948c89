/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.cli.console.TextTable;
import io.gossip.cli.doctor.DiagnosisReader;
import io.gossip.consistent.internal.storage.Backup;
import io.gossip.consistent.internal.storage.Inspection;
import io.gossip.transport.internal.environment.SystemDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code gossip group backup}: downloads a backup, or has the member write one. A download goes to a hidden file beside the target,
 * and gets its name only when it is flushed and every checksum is valid.
 */
@Command(
        name = "backup",
        description = {
            "Back up the consistent maps and counters, while the group keeps working.",
            "With --output, downloads and verifies the backup, which needs backup-download at the member. Otherwise, the"
                    + " member writes it into its consistent-data-dir, and its path is printed. Contact a voter."
        })
final class BackupCommand extends AbstractHttpApiCommand {
    /** Enough to find one of three voters among 50 members behind a random load balancer, in all but one of 200,000 runs. */
    private static final int ATTEMPTS = 200;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Download the backup to this file, or to a new file in this directory. The file is replaced"
                    + " only by a verified backup. --url may be a load balancer.")
    @Nullable
    String output;

    @Option(
            names = "--allow-stale",
            description = "With --output, export the contacted member's own state, which needs no quorum and may be"
                    + " outdated.")
    boolean allowStale;

    @Spec
    @Nullable
    CommandSpec spec;

    BackupCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        if (output == null) {
            if (allowStale) {
                throw usageError("--allow-stale needs --output");
            }
            NodeHttpClient.Response response =
                    node.withExtraTime(RaftGroupCommand.DISK_TIME).send("POST", "/api/v1/group/backup", Map.of());
            return show(response, TextTable.visible(response.json().path("file").asText()) + "\n");
        }
        if (output.isBlank() || output.equals("-")) {
            throw usageError("--output needs a file or a directory, because the backup is verified on disk");
        }
        Path given = Path.of(output);
        try {
            save(node, target(given, output.endsWith("/"))).print(streams, json);
            return DONE;
        } catch (IOException failure) {
            throw new CommandException(FailureMessageFormatter.cannotWrite(given, failure), failure);
        }
    }

    /** A renaming would replace a link or a device instead of writing to it. */
    private static Path target(Path given, boolean mustExist) throws IOException {
        if (!mustExist && !Files.exists(given)) {
            return given.toAbsolutePath();
        } else if (Files.exists(given) && !Files.isRegularFile(given) && !Files.isDirectory(given)) {
            throw new IOException("it is neither a regular file nor a directory");
        }
        return given.toRealPath();
    }

    private FileReport save(NodeHttpClient node, Path target) throws IOException {
        boolean isDirectory = Files.isDirectory(target);
        Path directory = isDirectory ? target : Objects.requireNonNull(target.getParent());
        Path draft = Files.createTempFile(directory, ".gossip-", ".part"); // for its owner only
        draft.toFile().deleteOnExit(); // also on SIGTERM
        try {
            try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                download(node, channel);
                channel.force(true);
            }
            Inspection inspection = verify(draft, node);
            Path file = isDirectory
                    ? target.resolve(Backup.fileName(inspection.origin().millis()))
                    : target;
            SystemDisk.OWNER_ONLY.rename(draft, file);
            SystemDisk.OWNER_ONLY.forceDirectory(directory);
            return FileReport.of(file, inspection);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Only the given URL gets the token: the addresses of the voters come from gossip, which any member can write. */
    private void download(NodeHttpClient node, FileChannel channel) throws IOException {
        NodeHttpClient patient = node.withExtraTime(RaftGroupCommand.DISK_TIME);
        Map<String, String> parameters = parameters("allow_stale", allowStale ? "true" : null);
        for (int attempt = 1; ; attempt++) {
            Optional<String> refusal = patient.download("/api/v1/group/backup/download", parameters, channel);
            if (refusal.isEmpty()) {
                return;
            } else if (attempt == ATTEMPTS) {
                List<String> urls = new DiagnosisReader(node).voterUrls();
                throw new CommandException(refusal.get() + ". All " + ATTEMPTS + " requests to " + node.url()
                        + " were refused" + (urls.isEmpty() ? "" : ". Pass --url " + String.join(" or --url ", urls)));
            }
        }
    }

    private static Inspection verify(Path draft, NodeHttpClient node) {
        try {
            Inspection inspection = Inspection.of(SystemDisk.OWNER_ONLY, draft);
            if (inspection.position() != null) {
                throw new IOException(draft + " is a Raft log");
            }
            return inspection;
        } catch (IOException invalid) {
            throw new CommandException(
                    "the download from " + node.url() + " is not a valid backup, and was discarded: "
                            + FailureMessageFormatter.reason(invalid).replace(draft.toString(), "the file"),
                    invalid);
        }
    }

    private ParameterException usageError(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
