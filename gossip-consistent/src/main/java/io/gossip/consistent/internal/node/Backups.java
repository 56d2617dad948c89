/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.status.BackupDownload;
import io.gossip.common.internal.status.BackupDownload.RefusedException;
import io.gossip.common.internal.status.BackupOrigin;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.state.RestoredState;
import io.gossip.consistent.internal.storage.Backup;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.vertx.core.Future;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Writes and restores backups, one at a time, and begins their downloads. Confined to the node's context. */
public final class Backups {
    private final GossipNode node;
    private final GossipRaftMemberEnvironment environment;
    private final RaftGroupMember member;
    private final Environment machine;
    private final BackupSource source;
    private final BackupDownloads downloads;
    private final AtomicLong lastMillis = new AtomicLong();
    private boolean isBusy;

    public Backups(GossipNode node, GossipRaftMemberEnvironment environment) {
        this.node = node;
        this.environment = environment;
        this.member = environment.member();
        this.machine = Environment.of(environment.context().owner());
        this.source = new BackupSource(node, environment);
        this.downloads = new BackupDownloads(
                node, environment, source, millis -> lastMillis.accumulateAndGet(millis, Math::max));
    }

    /** {@return the new file in this member's directory} */
    public CompletableFuture<Path> write() {
        return run(cause -> "Cannot write a backup: " + cause, () -> {
            Path directory = directory();
            return source.current().compose(backup -> store(backup, directory));
        });
    }

    /** {@return a download, which the caller must end} */
    public CompletableFuture<BackupDownload> download(boolean allowStale) {
        CompletableFuture<BackupDownload> result = new CompletableFuture<>();
        downloads.begin(allowStale).onComplete(result::complete, failure -> {
            String message = "Cannot take a backup: " + describe(failure);
            if (!allowStale && member.view().trouble() != null) {
                message +=
                        ". To export what this member has, which may be outdated, add --allow-stale (HTTP: allow_stale=true)";
            }
            result.completeExceptionally(
                    failure instanceof RefusedException refusal
                            ? new RefusedException(refusal.reason(), message)
                            : new IllegalStateException(message, failure));
        });
        return result;
    }

    /** {@return the time of the last linearizable backup that was written or sent completely, or 0} Any thread may call it. */
    public long lastMillis() {
        return lastMillis.get();
    }

    private Future<Path> store(Backup backup, Path directory) {
        Path file = directory.resolve(Backup.fileName(backup.createdMillis()));
        long randomSeed = environment.random().nextLong();
        return Workers.IO
                .call(environment.context(), () -> backup.write(machine.disk(), file, randomSeed))
                .map(bytes -> {
                    environment.info("Wrote a backup of the consistent data to " + file + " (" + bytes + " bytes)");
                    lastMillis.accumulateAndGet(backup.createdMillis(), Math::max);
                    return file;
                });
    }

    /**
     * Restores a file that a remote client names. Only backups and logs are opened, because closing the lock file would
     * unlock the directory.
     *
     * @throws IllegalArgumentException if the name is not that of such a file in this member's directory
     */
    public CompletableFuture<BackupOrigin> restoreOwn(String name) {
        Path directory = directory();
        Path file = directory.resolve(name);
        if (!directory.equals(file.getParent())
                || !file.getFileName().toString().matches("(backup|raft\\.log\\.).*")) {
            throw new IllegalArgumentException("The backup must be a file in this member's consistent-data-dir, "
                    + directory + ", whose name begins with 'backup' or 'raft.log.'. Copy it there, and pass its name");
        }
        return restore(file);
    }

    /** {@return the origin of the file, when the new group is stored} */
    public CompletableFuture<BackupOrigin> restore(Path file) {
        return run(
                cause -> "Cannot restore " + (cause.contains(file.toString()) ? "the backup" : file) + ": " + cause,
                () -> Workers.IO
                        .call(environment.context(), () -> Backup.read(machine.disk(), file))
                        .compose(backup -> replaceGroup(backup, file)));
    }

    private Future<BackupOrigin> replaceGroup(Backup backup, Path file) {
        member.restore(current -> RestoredState.of(backup.state(), current, environment.wallMillis()));
        BackupOrigin origin = backup.origin();
        return Future.fromCompletionStage(member.storage().flushed())
                .onSuccess(stored -> environment.warn(
                        "Restarted the Raft group on this member at an operator's request, with the maps"
                                + " and counters of " + file + ", from the group " + origin.group() + "; "
                                + origin.describe(environment.wallMillis())
                                + (origin.isForeignTo(node.clusterId())
                                        ? ". That is another cluster than this one, " + node.clusterId()
                                        : "")
                                + ". Later writes are undone, so counters may repeat numbers"))
                .map(origin);
    }

    private Path directory() {
        String directory = node.options().getConsistentDataDir();
        if (directory == null) {
            throw new IllegalStateException(
                    "this member has no consistent-data-dir, which holds the backups. Use a voter that has one");
        }
        return Path.of(directory).toAbsolutePath();
    }

    private <T> CompletableFuture<T> run(UnaryOperator<String> explain, Supplier<Future<T>> task) {
        if (isBusy) {
            throw new IllegalStateException(
                    explain.apply("another backup or restore is running at this member. Wait for it"));
        }
        isBusy = true;
        CompletableFuture<T> result = new CompletableFuture<>();
        Future.succeededFuture().compose(started -> task.get()).onComplete(outcome -> {
            isBusy = false;
            if (outcome.succeeded()) {
                result.complete(outcome.result());
            } else {
                result.completeExceptionally(
                        new IllegalStateException(explain.apply(describe(outcome.cause())), outcome.cause()));
            }
        });
        return result;
    }

    private static String describe(Throwable failure) {
        return switch (failure) {
            case CompletionException _ when failure.getCause() != null -> describe(failure.getCause());
            case NoSuchFileException _ -> "there is no such file or directory at this member";
            case AccessDeniedException _ ->
                "permission denied. Check that the member's user owns the file and its directory";
            default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        };
    }
}
