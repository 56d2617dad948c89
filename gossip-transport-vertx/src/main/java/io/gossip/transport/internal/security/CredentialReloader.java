/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a credential of a running member in step with its files. If they become unusable, the previous content stays in use. The reason
 * is logged once, and {@link #rejected} names the setting until the files are corrected.
 *
 * <p><b>Threads:</b> created on a worker thread, and then confined to the context of {@link #watch}, except for {@link #current} and
 * {@link #rejected}.
 *
 * @param <T> the parsed content
 */
public final class CredentialReloader<T> {
    /** The time between two polls while a file is changing. */
    public static final long POLL_MILLIS = 1_000;

    /** Otherwise it is this many times as long, because each poll wakes two threads of an idle member. */
    private static final int REST_FACTOR = 3;

    /** The format of a credential. */
    @FunctionalInterface
    public interface Parser<T> {
        /**
         * Parses the files, on a worker thread. An exception rejects them, and must not quote their content.
         *
         * @param previous the content in use; null at the start
         */
        T parse(List<CredentialFile> files, @Nullable T previous) throws IOException;
    }

    private record Reading<T>(List<CredentialFile> files, T content) {}

    private final String setting;
    private final List<WatchedFile> files;
    private final Parser<T> parser;
    private final Logger logger;
    private final Workers workers;
    private volatile Reading<T> current;
    private volatile @Nullable String rejection;
    private volatile boolean isChanging;
    private volatile boolean isStopped;
    private TimerHandle timer = TimerHandle.NONE;

    /**
     * Parses the first content, and throws what the parser throws. Blocks.
     *
     * @param setting the name under which a rejection is reported
     * @param workers the threads that read the files
     */
    public CredentialReloader(String setting, List<WatchedFile> files, Parser<T> parser, Workers workers, Logger logger)
            throws IOException {
        this.setting = setting;
        this.files = List.copyOf(files);
        this.parser = parser;
        this.workers = workers;
        this.logger = logger;
        List<CredentialFile> first = files.stream().map(WatchedFile::content).toList();
        current = new Reading<>(first, parser.parse(first, null));
        warnOfPermissions(first);
    }

    /** {@return the content in use} */
    public T current() {
        return current.content();
    }

    /** {@return the setting if the latest change of its files was rejected, and otherwise nothing} */
    public List<String> rejected() {
        return rejection == null || isStopped ? List.of() : List.of(setting);
    }

    /** Polls the files until {@link #stop}. {@code apply} puts a new content to use, and can still reject it by failing. */
    public void watch(Context context, TimerScheduler timers, long pollMillis, Function<T, Future<?>> apply) {
        if (!isStopped) {
            timer = timers.setTimer(
                    isChanging ? pollMillis : REST_FACTOR * pollMillis,
                    () -> poll(context, apply).onComplete(polled -> watch(context, timers, pollMillis, apply)));
        }
    }

    public void stop() {
        isStopped = true;
        timer.cancel();
    }

    /** Applies the files if they have changed and are complete. Fails if they are rejected. */
    public Future<Void> poll(Context context, Function<T, Future<?>> apply) {
        return apply(workers.call(context, this::readIfChanged), apply);
    }

    /** Applies the files as they are now. Fails if they are rejected. */
    public Future<Void> reload(Context context, Function<T, Future<?>> apply) {
        return apply(
                workers.call(
                        context,
                        () -> parse(files.stream().map(WatchedFile::readNow).toList())),
                apply);
    }

    private Optional<Reading<T>> readIfChanged() throws IOException {
        boolean areComplete = true;
        for (WatchedFile file : files) {
            areComplete &= file.poll();
        }
        isChanging = !areComplete;
        List<CredentialFile> found = files.stream().map(WatchedFile::content).toList();
        return areComplete && (rejection != null || !found.equals(current.files())) ? parse(found) : Optional.empty();
    }

    private Optional<Reading<T>> parse(List<CredentialFile> found) throws IOException {
        return Optional.of(new Reading<>(found, parser.parse(found, current())));
    }

    private Future<Void> apply(Future<Optional<Reading<T>>> read, Function<T, Future<?>> apply) {
        return read.<Void>compose(changed -> changed.isEmpty() || isStopped
                        ? Future.succeededFuture()
                        : apply.apply(changed.get().content()).map(applied -> {
                            accept(changed.get());
                            return null;
                        }))
                .recover(failure -> {
                    reject(failure);
                    return Future.failedFuture(failure);
                });
    }

    private void accept(Reading<T> reading) {
        if (!reading.files().equals(current.files())) {
            warnOfPermissions(reading.files());
        }
        current = reading;
        rejection = null;
    }

    private void reject(Throwable failure) {
        String reason = ErrorTextSanitizer.oneLine(failure);
        if (!isStopped && !reason.equals(rejection)) {
            rejection = reason;
            logger.log(
                    Level.WARNING,
                    "Cannot reload " + setting + ", so its previous content still applies: " + reason
                            + ". The file is reloaded without a restart once it is corrected");
        }
    }

    private void warnOfPermissions(List<CredentialFile> read) {
        read.forEach(file -> file.warning().ifPresent(warning -> logger.log(Level.WARNING, warning)));
    }
}
