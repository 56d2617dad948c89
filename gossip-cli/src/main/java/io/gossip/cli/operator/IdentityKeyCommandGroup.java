/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.core.signature.TrustedSigner;
import io.gossip.transport.internal.security.IdentityKeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gossip identity}: manages the keys with which members sign their state. */
@Command(
        name = "identity",
        description = "Generate a signing key for --identity-key, or print its public key for --trusted-signer.",
        mixinStandardHelpOptions = true)
public final class IdentityKeyCommandGroup implements Callable<Integer> {
    private final CommandStreams streams;

    @Spec
    @Nullable
    CommandSpec spec;

    public IdentityKeyCommandGroup(CommandStreams streams) {
        this.streams = streams;
    }

    @Command(
            name = "new",
            description = "Generate a signing key, write it to FILE, and print its public key.",
            mixinStandardHelpOptions = true)
    int create(@Parameters(paramLabel = "FILE", description = "The key file to create. It must not exist.") Path file) {
        if (Files.exists(file)) {
            throw new CommandException("'" + file
                    + "' already exists and was not overwritten. Choose another file name, or print its public"
                    + " key with 'gossip identity show " + file + "'");
        }
        try {
            IdentityKeyFile.create(file);
        } catch (IOException unwritable) {
            throw new CommandException(FailureMessageFormatter.cannotWrite(file, unwritable), unwritable);
        }
        return show(file);
    }

    @Command(name = "show", description = "Print the public key of a signing key.", mixinStandardHelpOptions = true)
    int show(@Parameters(paramLabel = "FILE", description = "The key file, as passed to --identity-key.") Path file) {
        try {
            streams.line(TrustedSigner.of(IdentityKeyFile.read(file).key().getPublic())
                    .publicKey());
        } catch (IOException | IllegalArgumentException noKey) {
            throw new CommandException(String.valueOf(noKey.getMessage()), noKey);
        }
        return AbstractHttpApiCommand.DONE;
    }

    @Override
    public Integer call() {
        throw new ParameterException(
                Objects.requireNonNull(spec).commandLine(),
                "missing subcommand: use 'gossip identity new FILE' or 'gossip identity show FILE'");
    }
}
