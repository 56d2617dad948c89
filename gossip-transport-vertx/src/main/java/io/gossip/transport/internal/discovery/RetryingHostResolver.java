/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.timer.ExponentialBackoff;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.List;

/**
 * Retries a lookup until it succeeds, because some platforms register the name of a machine only while it starts.
 * Confined to the node's context.
 */
public final class RetryingHostResolver implements HostResolver {
    private static final long FIRST_RETRY_MILLIS = 1_000;
    private static final long MAX_RETRY_MILLIS = 60_000;
    private static final int MAX_LABEL_LENGTH = 63; // RFC 1035 §2.3.4

    private final HostResolver resolver;
    private final String setting;
    private final TimerScheduler timers;
    private final Logger logger;

    /** Creates a resolver. {@code setting} is the name of the setting that holds the host, for the log. */
    public RetryingHostResolver(HostResolver resolver, String setting, TimerScheduler timers, Logger logger) {
        this.resolver = resolver;
        this.setting = setting;
        this.timers = timers;
        this.logger = logger;
    }

    /** Resolves the name, and fails only if it can never be valid. */
    @Override
    public Future<List<byte[]>> resolve(String host) {
        return resolver.resolve(host).recover(failure -> {
            if (Arrays.stream(host.split("\\.", -1)).anyMatch(label -> label.length() > MAX_LABEL_LENGTH)) {
                return Future.failedFuture(failure);
            }
            logger.log(
                    Level.WARNING,
                    "cannot resolve " + setting + " " + host + ", the node will start once it resolves: "
                            + ErrorTextSanitizer.oneLine(failure) + ". If this lasts, check the name and DNS");
            Promise<List<byte[]>> found = Promise.promise();
            retryLater(host, new ExponentialBackoff(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS), found);
            return found.future();
        });
    }

    private void retryLater(String host, ExponentialBackoff backoff, Promise<List<byte[]>> found) {
        timers.setTimer(
                backoff.nextMillis(),
                () -> resolver.resolve(host)
                        .onSuccess(found::complete)
                        .onFailure(failure -> retryLater(host, backoff, found)));
    }
}
