/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.gossip.transport.internal.timer.TimerScheduler;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the commit index travel with the next entries while writes follow each other closely, for one follower in one term.
 *
 * <p><b>Upstream behaviour:</b> after each commit, the leader sends each follower a <i>notice</i>, which is an empty request whose
 * response it does not await. With three voters, notices and their responses are four of the ten messages of a write, and the
 * next write queues behind them.
 *
 * <p><b>Correction:</b> a notice that closely follows another is held for at most {@link #HOLD_MILLIS}. A later request replaces it,
 * because its commit index is at least as high. To Raft, that is a delayed or lost message. No client waits for a notice, because
 * the leader responds to writes and reads. A single write, and a change of the members, are announced at once.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class CommitPacer {
    static final long HOLD_MILLIS = 5;

    private final TimerScheduler timers;
    private final LongSupplier nanoTime;
    private final Consumer<RaftMessage> sender;
    private @Nullable AppendEntriesRequest held;
    private boolean isTimerSet;
    private long announcedIndex = -1;
    private long announcedNanos;

    CommitPacer(TimerScheduler timers, LongSupplier nanoTime, Consumer<RaftMessage> sender) {
        this.timers = timers;
        this.nanoTime = nanoTime;
        this.sender = sender;
    }

    /** Sends or holds a message, and keeps the order. {@code membersIndex} is the log index of the latest configuration. */
    void send(RaftMessage message, long membersIndex) {
        if (!(message instanceof AppendEntriesRequest request)) {
            release();
            sender.accept(message);
        } else if (isNotice(request)) {
            held = request;
            if (announcedIndex < membersIndex
                    || nanoTime.getAsLong() - announcedNanos >= TimeUnit.MILLISECONDS.toNanos(HOLD_MILLIS)) {
                release();
            } else {
                releaseLater();
            }
        } else {
            held = null;
            sender.accept(request);
        }
    }

    /** A request that confirms a read or probes the follower's log is empty too, but has a flow control number. */
    private static boolean isNotice(AppendEntriesRequest request) {
        return request.getLogEntries().isEmpty() && request.getFlowControlSequenceNumber() == 0;
    }

    private void releaseLater() {
        if (!isTimerSet) {
            isTimerSet = true;
            timers.setTimer(HOLD_MILLIS, () -> {
                isTimerSet = false;
                release();
            });
        }
    }

    private void release() {
        AppendEntriesRequest notice = held;
        if (notice != null) {
            held = null;
            announcedIndex = notice.getCommitIndex();
            announcedNanos = nanoTime.getAsLong();
            sender.accept(notice);
        }
    }
}
