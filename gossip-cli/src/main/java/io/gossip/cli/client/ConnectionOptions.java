/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import io.gossip.cli.console.CommandException;
import io.gossip.config.internal.text.QuoteStripper;
import io.gossip.transport.internal.security.CredentialEntries;
import io.gossip.transport.internal.security.CredentialFile;
import io.gossip.web.internal.diagnosis.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * The connection options shared by all operator commands. Each option except the timeout has an environment variable.
 */
public final class ConnectionOptions {
    static final String DEFAULT_URL = "http://127.0.0.1:10000";

    @Option(
            names = {"--url", "--http"},
            paramLabel = "URL",
            description = "HTTP address of the member: http://HOST:PORT, https://HOST:PORT or HOST:PORT (default:"
                    + " GOSSIP_URL, or " + DEFAULT_URL + ").")
    @Nullable
    String url;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File whose first line is the bearer token (default: GOSSIP_TOKEN, GOSSIP_TOKEN_FILE, or"
                    + " no token).")
    @Nullable
    Path tokenFile;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "Bearer token. Prefer --token-file, because other users of this machine can see the"
                    + " command line.")
    @Nullable
    String token;

    @Option(
            names = "--tls-trust",
            paramLabel = "FILE",
            description = "PEM file with the certificates to trust (default: GOSSIP_TLS_TRUST, or the JVM's trust"
                    + " store).")
    @Nullable
    Path tlsTrust;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for a response (default: 5s).")
    Duration timeout = Duration.ofSeconds(5);

    @Spec(Spec.Target.MIXEE)
    @Nullable
    CommandSpec spec;

    /**
     * Creates a client for the selected member.
     *
     * @throws ParameterException if an option is invalid
     * @throws CommandException if the token file or the certificate file cannot be used
     */
    public NodeHttpClient connect() {
        if (timeout.compareTo(Duration.ofMillis(1)) < 0) {
            throw usageError("--timeout must be at least 1ms, got " + timeout.toMillis() + "ms");
        }
        Path trusted = tlsTrust == null ? file("GOSSIP_TLS_TRUST") : tlsTrust;
        String trustSource = tlsTrust == null ? "GOSSIP_TLS_TRUST" : "--tls-trust";
        return new NodeHttpClient(
                nodeUrl(),
                timeout,
                bearer(),
                Optional.ofNullable(trusted).map(file -> PemTrustContextFactory.in(file, trustSource)));
    }

    /** Adds the given credentials to the commands in a remedy. A token stays secret, and variables apply by themselves. */
    public String addTo(String advice) {
        return Commands.withOptions(
                advice,
                (token == null ? "" : " --token TOKEN")
                        + option("--token-file", tokenFile)
                        + option("--tls-trust", tlsTrust));
    }

    private static String option(String name, @Nullable Path file) {
        if (file == null) {
            return "";
        }
        // A pipe cannot be read again.
        return " " + name + " " + (Files.isRegularFile(file) ? Commands.argument(file.toString(), "FILE") : "FILE");
    }

    /** {@return whether the option or the variable names a member} */
    public boolean hasUrl() {
        return !givenUrl().isEmpty();
    }

    private String givenUrl() {
        return url == null ? Objects.requireNonNullElse(variable("GOSSIP_URL"), "") : url.strip();
    }

    private NodeUrl nodeUrl() {
        try {
            return NodeUrl.parse(hasUrl() ? givenUrl() : DEFAULT_URL);
        } catch (IllegalArgumentException malformed) {
            throw usageError(urlOptionName() + ": " + malformed.getMessage());
        }
    }

    private String urlOptionName() {
        ParseResult parsed = Objects.requireNonNull(spec).commandLine().getParseResult();
        if (!parsed.hasMatchedOption("--url")) {
            return "GOSSIP_URL";
        }
        return parsed.originalArgs().stream().anyMatch(argument -> argument.startsWith("--http")) ? "--http" : "--url";
    }

    private Optional<String> bearer() {
        if (token != null && tokenFile != null) {
            throw usageError("--token and --token-file cannot be combined; use only one");
        }
        String given = token;
        Path file = tokenFile;
        String source = file == null ? "--token" : "--token-file";
        if (given == null && file == null) {
            given = variable("GOSSIP_TOKEN");
            file = given == null ? file("GOSSIP_TOKEN_FILE") : null;
            source = file == null ? "GOSSIP_TOKEN" : "GOSSIP_TOKEN_FILE";
        }
        Optional<String> found = file != null ? Optional.of(firstLine(file, source)) : Optional.ofNullable(given);
        if (found.isPresent() && !found.get().matches("[A-Za-z0-9._~+/=-]+")) {
            throw usageError(source
                    + ": the token may contain only letters, digits and the characters -._~+/=, and must not"
                    + " be empty. Copy it again from the member's token file");
        }
        return found;
    }

    private static @Nullable String variable(String name) {
        String value = QuoteStripper.unquoted(Objects.requireNonNullElse(System.getenv(name), ""));
        return value.isBlank() ? null : value;
    }

    private static @Nullable Path file(String variable) {
        String name = variable(variable);
        return name == null ? null : Path.of(name);
    }

    private static String firstLine(Path file, String source) {
        try {
            return CredentialFile.readOnce(file, CredentialFile.Kind.TOKENS)
                    .text()
                    .lines()
                    .filter(CredentialEntries::isEntry)
                    .findFirst()
                    .map(String::strip)
                    .orElseThrow(() -> new CommandException(source + ": " + file
                            + " is empty or has only comments. Write the token on its first line"));
        } catch (IOException | IllegalArgumentException unusable) {
            throw new CommandException(source + ": " + unusable.getMessage(), unusable);
        }
    }

    private ParameterException usageError(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
