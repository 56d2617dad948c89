/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.dns;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.transport.internal.timer.Backoff;
import io.gossip.transport.internal.timer.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.List;

/**
 * Looks a name up until it has an address: platforms register the name of a machine while it starts. Confined.
 */
public final class RetryingResolver implements HostResolver {
    private static final long FIRST_RETRY_MILLIS = 1_000;
    private static final long LONGEST_RETRY_MILLIS = 60_000;
    private static final int LONGEST_LABEL = 63; // RFC 1035 §2.3.4

    private final HostResolver resolver;
    private final String what;
    private final Timers timers;
    private final Logger logger;

    /** {@code what} says what the names are for. */
    public RetryingResolver(HostResolver resolver, String what, Timers timers, Logger logger) {
        this.resolver = resolver;
        this.what = what;
        this.timers = timers;
        this.logger = logger;
    }

    /** Fails only for what can never be a name. */
    @Override
    public Future<List<byte[]>> resolve(String host) {
        return resolver.resolve(host).recover(failure -> {
            if (Arrays.stream(host.split("\\.", -1)).anyMatch(label -> label.length() > LONGEST_LABEL)) {
                return Future.failedFuture(failure);
            }
            logger.log(
                    Level.WARNING,
                    "cannot resolve " + what + " " + host + ", the node starts when it can: "
                            + ErrorText.oneLine(failure));
            Promise<List<byte[]>> found = Promise.promise();
            retryLater(host, new Backoff(FIRST_RETRY_MILLIS, LONGEST_RETRY_MILLIS), found);
            return found.future();
        });
    }

    private void retryLater(String host, Backoff backoff, Promise<List<byte[]>> found) {
        timers.setTimer(
                backoff.nextMillis(),
                () -> resolver.resolve(host)
                        .onSuccess(found::complete)
                        .onFailure(failure -> retryLater(host, backoff, found)));
    }
}
