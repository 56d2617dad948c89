/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.consistent.internal.storage.Inspection;
import io.gossip.persistence.internal.MemberLogs;
import io.gossip.transport.internal.environment.SystemDisk;
import io.gossip.transport.store.MemberMemory;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip group inspect}: checks a backup or a Raft log offline. */
@Command(
        name = "inspect",
        description = {
            "Check a backup or a Raft log, and show its cluster, time and totals.",
            "Contacts no member, and changes nothing. Exits with status 1 if the file is damaged or incomplete."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class InspectCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            description = "A backup, a Raft log, or a consistent-data-dir for its current log.")
    Path given = Path.of("");

    @Option(names = "--json", description = "Print JSON instead of text.")
    boolean json;

    private final CommandStreams streams;

    InspectCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        Path file = Files.isDirectory(given) ? given.resolve("raft.log") : given;
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw new IOException(file + " is not a regular file. Copy it to one");
            }
            Inspection inspection = Inspection.of(SystemDisk.OWNER_ONLY, file);
            (inspection.position() == null ? FileReport.of(file, inspection) : ofLog(file, inspection))
                    .print(streams, json);
            return AbstractHttpApiCommand.DONE;
        } catch (FileSystemException unreadable) {
            throw new CommandException(
                    "cannot read " + unreadable.getFile() + ": " + FailureMessageFormatter.reason(unreadable),
                    unreadable);
        } catch (IOException invalid) {
            throw new CommandException(FailureMessageFormatter.reason(invalid), invalid);
        }
    }

    /** A log records neither its cluster nor its time, but the member log beside it and the file system do. */
    private static FileReport ofLog(Path file, Inspection inspection) throws IOException {
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        String clusterId = MemberLogs.owner(SystemDisk.OWNER_ONLY, directory)
                .map(MemberMemory.Owner::clusterId)
                .orElse(null);
        return new FileReport(
                file, inspection, clusterId, Files.getLastModifiedTime(file).toMillis());
    }
}
