/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.console.CommandStreams;
import io.gossip.transport.internal.security.SharedSecret;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gossip secret}: manages the shared secrets that encrypt and authenticate cluster traffic. */
@Command(
        name = "secret",
        description = "Generate a secret for --secret-file, or show which secrets the members have.",
        mixinStandardHelpOptions = true)
public final class SharedSecretCommandGroup implements Callable<Integer> {
    private final CommandStreams streams;

    @Spec
    @Nullable
    CommandSpec spec;

    public SharedSecretCommandGroup(CommandStreams streams) {
        this.streams = streams;
    }

    @Command(
            name = "new",
            description = "Print a new random secret. Add it as a line to the secret file of every member.",
            mixinStandardHelpOptions = true)
    int create() {
        streams.line(SharedSecret.create(new SecureRandom()));
        return AbstractHttpApiCommand.DONE;
    }

    @Override
    public Integer call() {
        throw new ParameterException(
                Objects.requireNonNull(spec).commandLine(),
                "missing subcommand: use 'gossip secret new' or 'gossip secret status'");
    }
}
