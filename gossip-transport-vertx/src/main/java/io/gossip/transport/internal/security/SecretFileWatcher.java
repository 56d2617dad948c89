/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.file.FileContentChangeDetector;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Polls the secret file, and has the {@link SharedSecretManager} rotate its keys when the file has changed. An invalid file is
 * logged and leaves the current keys in use. Confined to the node's context.
 */
final class SecretFileWatcher {
    /** The new content of the file, with the credentials that were derived from it on a worker thread. */
    private record Rotation(SecretFile content, SecretDerivedTlsCredentials credentials) {}

    private final NodeEventLoopContext context;
    private final SharedSecretManager keyring;
    private final Path file;
    private final FileContentChangeDetector changeDetector;
    private final Logger logger;
    private final long pollMillis;
    private String lastFailure = "";
    private TimerHandle timer = TimerHandle.NONE;
    private boolean isStopped;

    SecretFileWatcher(
            NodeEventLoopContext context,
            SharedSecretManager keyring,
            Path file,
            FileContentChangeDetector changeDetector,
            Logger logger,
            long pollMillis) {
        this.context = context;
        this.keyring = keyring;
        this.file = file;
        this.changeDetector = changeDetector;
        this.logger = logger;
        this.pollMillis = pollMillis;
    }

    void start() {
        schedulePoll();
    }

    void stop() {
        isStopped = true;
        timer.cancel();
    }

    private void schedulePoll() {
        if (!isStopped) {
            timer = context.setTimer(pollMillis, () -> poll().onComplete(polled -> schedulePoll()));
        }
    }

    /** Rotates the keys if the file has changed and is no longer being written. */
    private Future<?> poll() {
        SecretFile current = keyring.secretFile();
        return Workers.IO
                .call(
                        context.vertxContext(),
                        () -> changeDetector.hasChanged(List.of(file))
                                ? Optional.of(read(current))
                                : Optional.<Rotation>empty())
                .onSuccess(rotation -> rotation.ifPresent(this::apply))
                .onFailure(this::readFailed);
    }

    private Rotation read(SecretFile current) throws IOException {
        SecretFile content = SecretFile.read(file, current);
        return new Rotation(content, keyring.credentialsFor(content.secrets()));
    }

    private void apply(Rotation rotation) {
        lastFailure = "";
        if (!isStopped) {
            keyring.rotateKeys(rotation.content(), rotation.credentials());
        }
        rotation.content().warning().ifPresent(text -> logger.log(Level.WARNING, text));
    }

    /** Logs the failure once. Later polls retry, because fixing the file mode does not change the content. */
    private void readFailed(Throwable failure) {
        changeDetector.retry();
        String reason = ErrorTextSanitizer.oneLine(failure);
        if (!reason.equals(lastFailure)) {
            lastFailure = reason;
            logger.log(
                    Level.WARNING,
                    "cannot reload the secret file, keeping the current secrets: " + reason
                            + ". The file is reloaded without a restart once it is corrected");
        }
    }
}
