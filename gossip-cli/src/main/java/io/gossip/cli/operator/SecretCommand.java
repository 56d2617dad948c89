/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.console.Streams;
import io.gossip.transport.internal.security.SharedSecret;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gossip secret}: the secrets that close a cluster to strangers. */
@Command(
        name = "secret",
        description = "Make a secret for --secret-file, or see which ones the members have.",
        mixinStandardHelpOptions = true)
public final class SecretCommand implements Callable<Integer> {
    private final Streams streams;

    @Spec
    @Nullable
    CommandSpec spec;

    public SecretCommand(Streams streams) {
        this.streams = streams;
    }

    @Command(
            name = "new",
            description = "Print a new secret: a line for the file of each member.",
            mixinStandardHelpOptions = true)
    int create() {
        streams.line(SharedSecret.create(new SecureRandom()));
        return OperatorCommand.DONE;
    }

    @Override
    public Integer call() {
        throw new ParameterException(
                Objects.requireNonNull(spec).commandLine(), "say what: gossip secret new, or gossip secret status");
    }
}
