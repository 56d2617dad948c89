/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.status.BackupDownload;
import io.gossip.common.internal.status.BackupDownload.RefusedException;
import io.gossip.consistent.internal.storage.Backup;
import io.gossip.consistent.internal.storage.BackupEncoder;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Workers;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Admits the downloads of backups, for all HTTP servers and mounts of a member.
 *
 * <p>A download shares its keys and values with the live state, but keeps those alive that are overwritten meanwhile. There is
 * therefore one at a time. It delays no restore and no backup into the directory, because its client decides how long it takes.
 *
 * <p><b>Threads:</b> {@link #begin} is confined to the node's context.
 */
final class BackupDownloads {
    private final GossipNode node;
    private final GossipRaftMemberEnvironment environment;
    private final BackupSource source;
    private final LongConsumer onBackup;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    /** {@code onBackup} gets the time of each linearizable backup that was sent completely, on any thread. */
    BackupDownloads(
            GossipNode node, GossipRaftMemberEnvironment environment, BackupSource source, LongConsumer onBackup) {
        this.node = node;
        this.environment = environment;
        this.source = source;
        this.onBackup = onBackup;
    }

    Future<BackupDownload> begin(boolean allowStale) {
        // This comes first, so that the workers behind a load balancer need not have the setting.
        if (!allowStale && !environment.member().view().votes()) {
            return Future.failedFuture(source.notAVoter());
        }
        if (!node.options().isBackupDownload()) {
            return Future.failedFuture(
                    new RefusedException(
                            RefusedException.Reason.DISABLED,
                            "downloads are off at this member, because a backup has all keys and values. To allow them to clients"
                                    + " that may write, set backup-download (GOSSIP_BACKUP_DOWNLOAD=true) on the data members"));
        }
        if (!isRunning.compareAndSet(false, true)) {
            return Future.failedFuture(new RefusedException(
                    RefusedException.Reason.BUSY,
                    "another download is running at this member. Wait for it, or use another voter"));
        }
        long randomSeed = environment.random().nextLong();
        return Future.succeededFuture()
                .compose(admitted -> allowStale ? source.stale() : source.current())
                .<BackupDownload>compose(
                        backup -> Workers.RENDER.call(environment.context(), () -> new Download(backup, randomSeed)))
                .onFailure(failure -> isRunning.set(false));
    }

    private final class Download implements BackupDownload {
        private final AtomicReference<@Nullable BackupEncoder> encoder;
        private final long length;
        private final long createdMillis;
        private final boolean isStale;

        Download(Backup backup, long randomSeed) {
            BackupEncoder created = new BackupEncoder(backup, randomSeed);
            encoder = new AtomicReference<>(created);
            length = created.length();
            createdMillis = backup.createdMillis();
            isStale = backup.group().isStale();
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public byte @Nullable [] next() {
            BackupEncoder running = encoder.get();
            return running == null ? null : running.next();
        }

        @Override
        public void end(@Nullable String failure) {
            if (encoder.getAndSet(null) == null) {
                return;
            }
            if (failure != null) {
                environment.warn("A download of a backup of the consistent data has failed: " + failure);
            } else if (isStale) {
                environment.warn("Sent this member's consistent data to an HTTP client (" + length
                        + " bytes). No quorum has confirmed it, so it may be outdated");
            } else {
                environment.info("Sent a backup of the consistent data to an HTTP client (" + length + " bytes)");
                onBackup.accept(createdMillis);
            }
            isRunning.set(false);
        }
    }
}
