/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.consistent.internal.member.LocalRaftGroupView;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.server.RaftReplicaServer;
import io.gossip.consistent.internal.state.RestoredState;
import io.gossip.consistent.internal.storage.Backup;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Writes and restores backups, one at a time. Confined to the node's context.
 *
 * <p>A backup is linearizable at any voter, without a message of its own. A fencing token is a position in the log, so the
 * voter takes a lock, and exports its state once it has applied the grant.
 */
public final class Backups {
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final long POLL_MILLIS = 20;

    private final GossipNode node;
    private final GossipRaftMemberEnvironment environment;
    private final RaftGroupMember member;
    private final Environment machine;
    private boolean isBusy;

    public Backups(GossipNode node, GossipRaftMemberEnvironment environment) {
        this.node = node;
        this.environment = environment;
        this.member = environment.member();
        this.machine = Environment.of(environment.context().owner());
    }

    /** {@return the new file in this member's directory} */
    public CompletableFuture<Path> write() {
        return run(cause -> "Cannot write a backup: " + cause, () -> {
            Path directory = directory();
            RaftReplicaServer replica = member.replica();
            if (replica == null || !member.view().votes()) {
                throw notAVoter();
            }
            return Future.fromCompletionStage(member.acquire("gossip:backup/" + node.self(), TIMEOUT_MILLIS))
                    .compose(lock -> {
                        lock.release();
                        return Future.<Backup>future(result -> exportAt(lock.token(), replica, TIMEOUT_MILLIS, result));
                    })
                    .compose(backup -> store(backup, directory));
        });
    }

    private void exportAt(long token, RaftReplicaServer replica, long remainingMillis, Promise<Backup> result) {
        String failure = member.storage().failure();
        if (failure != null) {
            result.fail("this member has stopped voting, because " + failure);
        } else if (replica != member.replica() || remainingMillis <= 0) {
            result.fail("this member lags behind the leader, or has been replaced as a voter. Try again at the leader");
        } else if (replica.highestToken() < token) {
            environment.setTimer(POLL_MILLIS, () -> exportAt(token, replica, remainingMillis - POLL_MILLIS, result));
        } else {
            StoredGroup group =
                    new StoredGroup(Objects.requireNonNull(member.view().group()), List.of(), List.of());
            result.complete(new Backup(node.clusterId(), group, environment.wallMillis(), replica.export()));
        }
    }

    private Future<Path> store(Backup backup, Path directory) {
        Path file = directory.resolve("backup-"
                + DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSX", Locale.ROOT)
                        .format(Instant.ofEpochMilli(backup.createdMillis()).atOffset(ZoneOffset.UTC)));
        long randomSeed = environment.random().nextLong();
        return Workers.IO
                .call(environment.context(), () -> backup.write(machine.disk(), file, randomSeed))
                .map(bytes -> {
                    environment.info("Wrote a backup of the consistent data to " + file + " (" + bytes + " bytes)");
                    return file;
                });
    }

    /**
     * Restores a file that a remote client names. Only backups and logs are opened, because closing the lock file would
     * unlock the directory.
     *
     * @throws IllegalArgumentException if the name is not that of such a file in this member's directory
     */
    public CompletableFuture<Void> restoreOwn(String name) {
        Path directory = directory();
        Path file = directory.resolve(name);
        if (!directory.equals(file.getParent())
                || !file.getFileName().toString().matches("(backup|raft\\.log\\.).*")) {
            throw new IllegalArgumentException("The backup must be a file in this member's consistent-data-dir, "
                    + directory + ", whose name begins with 'backup' or 'raft.log.'. Copy it there, and pass its name");
        }
        return restore(file);
    }

    /** {@return completes when the new group is stored} */
    public CompletableFuture<Void> restore(Path file) {
        return run(
                cause -> "Cannot restore " + (cause.contains(file.toString()) ? "the backup" : file) + ": " + cause,
                () -> Workers.IO
                        .call(environment.context(), () -> Backup.read(machine.disk(), file))
                        .compose(backup -> replaceGroup(backup, file)));
    }

    private Future<Void> replaceGroup(Backup backup, Path file) {
        member.restore(current -> RestoredState.of(backup.state(), current, environment.wallMillis()));
        return Future.fromCompletionStage(member.storage().flushed())
                .onSuccess(stored -> environment.warn(
                        "Restarted the Raft group on this member at an operator's request, with the maps"
                                + " and counters of " + file + ", from the group "
                                + backup.group().name()
                                + ". Later writes are undone, so counters may repeat numbers"));
    }

    private Path directory() {
        String directory = node.options().getConsistentDataDir();
        if (directory == null) {
            throw new IllegalStateException(
                    "this member has no consistent-data-dir, which holds the backups. Use a voter that has one");
        }
        return Path.of(directory).toAbsolutePath();
    }

    private IllegalStateException notAVoter() {
        LocalRaftGroupView view = member.view();
        return new IllegalStateException(
                view.voters().isEmpty()
                        ? Objects.requireNonNullElse(view.trouble(), "this member knows no live voter yet. Try again")
                        : "this member is not a voter. Use one of "
                                + view.voters().stream()
                                        .map(environment::nodeId)
                                        .collect(Collectors.joining(", ")));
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
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return describe(failure.getCause());
        } else if (failure instanceof NoSuchFileException) {
            return "there is no such file or directory at this member";
        } else if (failure instanceof AccessDeniedException) {
            return "permission denied. Check that the member's user owns the file and its directory";
        }
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }
}
