/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.FailureMessageFormatter;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Translates connection failures and HTTP errors into one-line messages that say what to change. */
final class RequestFailureTranslator {
    private final NodeUrl url;
    private final Duration timeout;

    RequestFailureTranslator(NodeUrl url, Duration timeout) {
        this.url = url;
        this.timeout = timeout;
    }

    /** Returns the error for a request that got no response. */
    CommandException of(IOException failure) {
        if (failure instanceof HttpTimeoutException) {
            return CommandException.retryable(
                    "no response from " + url + " within " + timeout.toMillis() + " ms",
                    "Check that --url is the member's HTTP address and that no firewall blocks it, or raise --timeout",
                    failure);
        }
        if (failure instanceof SSLException tls) {
            return tls(tls);
        }
        if (failure instanceof ConnectException || failure instanceof UnknownHostException) {
            boolean unknown =
                    failure instanceof UnknownHostException || isCausedBy(failure, UnresolvedAddressException.class);
            return unknown
                    ? CommandException.retryable(
                            "cannot resolve host '" + url.address().host() + "'",
                            "Check the address in --url or GOSSIP_URL",
                            failure)
                    : CommandException.retryable(
                            "cannot connect to " + url,
                            "Check that a member is running there, or set its HTTP address with --url or GOSSIP_URL"
                                    + copiesHint(),
                            failure);
        }
        boolean closed = isCausedBy(failure, EOFException.class)
                || String.valueOf(failure.getMessage()).contains("received no bytes");
        return closed && !url.isSecure()
                ? CommandException.retryable(
                        url + " closed the connection without a response",
                        "If the member uses TLS, use https:// in --url. Otherwise, check its log",
                        failure)
                : CommandException.retryable(
                        "the connection to " + url + " failed: " + FailureMessageFormatter.reason(failure),
                        "Check that the member is running, and try again",
                        failure);
    }

    /** Returns the error for a response with an unsuccessful status. */
    CommandException httpError(int status, Optional<String> detail, boolean tokenSent) {
        return switch (status) {
            case 401 ->
                tokenSent
                        ? CommandException.withAdvice(
                                "401: the member at " + url + " rejected the token",
                                "Pass one that the member is configured with, in --token-file, --token, GOSSIP_TOKEN or"
                                        + " GOSSIP_TOKEN_FILE")
                        : CommandException.withAdvice(
                                "401: the member at " + url + " requires a bearer token",
                                "Pass it with --token-file, GOSSIP_TOKEN_FILE or GOSSIP_TOKEN");
            case 503 ->
                CommandException.retryable(
                        "503: the member at " + url + " is unavailable: "
                                + detail.orElse("no reason was given, so a proxy may have responded"),
                        detail.isPresent() ? null : "Check that the member is running, and try again",
                        null);
            default ->
                detail.isPresent()
                        ? new CommandException(status + ": " + detail.get())
                        : CommandException.withAdvice(
                                "the server at " + url + " responded with HTTP status " + status + " and no details",
                                "Check that --url points to a running gossip member whose version supports this command");
        };
    }

    CommandException notANode() {
        return CommandException.withAdvice(
                "the server at " + url + " is not a gossip member: its response has an unexpected format",
                "Check --url");
    }

    private String copiesHint() {
        return url.toString().equals(ConnectionOptions.DEFAULT_URL)
                ? ". Further copies of an application serve at the next ports, from 10001 on"
                : "";
    }

    private CommandException tls(SSLException failure) {
        String message = String.valueOf(failure.getMessage());
        if (message.toLowerCase(Locale.ROOT).contains("unrecognized ssl message")
                || message.contains("not an SSL/TLS record")) {
            return CommandException.withAdvice(url + " does not use TLS", "Use http:// in --url");
        }
        if (message.contains("certification path") || message.contains("PKIX")) {
            return CommandException.withAdvice(
                    "the certificate of " + url + " is not trusted",
                    "Pass the certificate, or that of its issuer, with --tls-trust FILE");
        }
        return CommandException.withAdvice(
                "the TLS connection to " + url + " failed: " + message,
                "Check that the member's certificate is valid for the host in --url");
    }

    private static boolean isCausedBy(Throwable failure, Class<? extends Throwable> type) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }
}
