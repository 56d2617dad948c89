/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.FailureMessageFormatter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of a response with back-pressure and a limit on silence. The JDK's timeout ends with the headers, so a member
 * that vanishes later would block the command forever.
 */
final class ResponseBody implements Flow.Subscriber<List<ByteBuffer>>, AutoCloseable {
    /** Some bytes, a failure, or with neither, the end. */
    private record Signal(
            @Nullable List<ByteBuffer> bytes, @Nullable Throwable failure) {}

    private final BlockingQueue<Signal> signals = new LinkedBlockingQueue<>(); // the requested bytes, and the end
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final NodeUrl url;
    private final Duration timeout;
    private long length;

    ResponseBody(Flow.Publisher<List<ByteBuffer>> body, NodeUrl url, Duration timeout) {
        this.url = url;
        this.timeout = timeout;
        body.subscribe(this);
    }

    /** Copies the body to its end, or until it has exceeded a length. Only the target fails with {@link IOException}. */
    void copyTo(WritableByteChannel target, long enoughBytes) throws IOException {
        for (List<ByteBuffer> bytes = next(); bytes != null && length < enoughBytes; bytes = next()) {
            for (ByteBuffer part : bytes) {
                while (part.hasRemaining()) {
                    length += target.write(part);
                }
            }
        }
    }

    private @Nullable List<ByteBuffer> next() {
        var _ = subscription.thenAccept(source -> source.request(1));
        try {
            Signal signal = signals.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (signal == null) {
                throw broken("nothing has arrived for " + timeout.toMillis() + " ms", null);
            } else if (signal.failure != null) {
                throw broken(FailureMessageFormatter.reason(signal.failure), signal.failure);
            }
            return signal.bytes;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw broken("interrupted", stopped);
        }
    }

    private CommandException broken(String reason, @Nullable Throwable cause) {
        return CommandException.retryable(
                "the response from " + url + " broke off after " + length + " bytes: " + reason,
                "Check the member's log and any proxy, and try again",
                cause);
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription.complete(given);
    }

    @Override
    public void onNext(List<ByteBuffer> bytes) {
        signals.add(new Signal(bytes, null));
    }

    @Override
    public void onError(Throwable failure) {
        signals.add(new Signal(null, failure));
    }

    @Override
    public void onComplete() {
        signals.add(new Signal(null, null));
    }

    @Override
    public void close() {
        var _ = subscription.thenAccept(Flow.Subscription::cancel);
    }
}
