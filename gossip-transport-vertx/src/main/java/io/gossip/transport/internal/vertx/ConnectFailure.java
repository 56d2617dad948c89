/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.netty.channel.ChannelException;
import io.netty.channel.ConnectTimeoutException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why an attempt to open a TCP connection has failed, on any of Netty's transports.
 *
 * <p>The JDK tells by the exception's type. It also reports the system's connect timeout as a refusal, so callers need a shorter one. The
 * native transports use {@link ConnectException} for nearly every error, such as a blackhole route, and name the error only in the message.
 */
public enum ConnectFailure {
    /** The host has answered that nothing listens. */
    REFUSED,
    /** There is no route, or no answer. */
    UNREACHABLE,
    /** This machine has no socket or port for the attempt, which says nothing about the other. */
    NO_RESOURCES,
    /** The network is not known to be the cause, as in a failed TLS handshake. */
    OTHER;

    private static final Pattern NATIVE = Pattern.compile("(\\w+)\\(\\.\\.\\) failed(?: with error\\(-?(\\d+)\\))?: ");

    /** {@return the kind of a failure} */
    public static ConnectFailure of(@Nullable Throwable failure) {
        if (failure instanceof BindException || failure instanceof ChannelException) {
            return NO_RESOURCES;
        }
        if (failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException)) {
            String message = String.valueOf(failure.getMessage());
            Matcher error = NATIVE.matcher(message);
            if (!error.find()) {
                return REFUSED;
            }
            return error.group(2) == null ? ofText(error.group(1), message) : ofNumber(error.group(2));
        }
        return failure instanceof SocketException ? UNREACHABLE : OTHER;
    }

    /** The numbers of Linux, and then those of BSD. On neither system does connecting fail with a number of the other. */
    private static ConnectFailure ofNumber(String errno) {
        return switch (errno) {
            case "111", "61" -> REFUSED; // ECONNREFUSED
            case "98", "99", "48", "49" -> NO_RESOURCES; // EADDRINUSE, EADDRNOTAVAIL
            default -> UNREACHABLE;
        };
    }

    /** Older versions of Netty omit the number, and the text may be localized. But a local route fails the first call, and an answer the second. */
    private static ConnectFailure ofText(String call, String message) {
        if (call.equals("finishConnect") || message.contains("Connection refused")) {
            return REFUSED;
        }
        return message.contains("assign requested address") ? NO_RESOURCES : UNREACHABLE;
    }
}
