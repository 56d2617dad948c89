/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.node.SecretRule;
import io.gossip.transport.internal.option.Settings;
import io.gossip.transport.internal.startup.ClusterIdCheck;
import io.gossip.web.internal.monitoring.HttpAddressAdvertiser;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gossip config}: shows or validates a configuration without starting a member. */
@Command(
        name = "config",
        description = {
            "Show or validate the configuration of a member without starting it.",
            "Accepts all options of 'gossip node'."
        },
        mixinStandardHelpOptions = true,
        abbreviateSynopsis = true,
        sortOptions = false)
public final class ConfigCommand implements Callable<Integer> {
    @ArgGroup(multiplicity = "0..1", exclusive = true)
    Task task = new Task();

    @Option(names = "--json", description = "Print the effective configuration as JSON.")
    boolean json;

    @Mixin
    ConfigFlags flags = new ConfigFlags();

    @Spec
    @Nullable
    CommandSpec spec;

    private final CommandStreams streams;

    public ConfigCommand(CommandStreams streams) {
        this.streams = streams;
    }

    /** The mutually exclusive tasks of the command. */
    static final class Task {
        @Option(
                names = "--effective",
                description = "Print the value and the origin of every key. This is the default.",
                required = true)
        boolean effective;

        @Option(
                names = "--check",
                paramLabel = "FILE",
                description = "Validate a configuration file and print all of its errors.",
                required = true)
        @Nullable
        Path check;

        @Option(
                names = "--schema",
                description = "Print the JSON Schema of the configuration file, for editors.",
                required = true)
        boolean schema;

        @Option(names = "--table", hidden = true, description = "Print the manual's list of all keys.", required = true)
        boolean table;
    }

    @Override
    public Integer call() {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        try {
            run();
        } catch (ConfigException e) {
            e.errors().forEach(streams::printError);
            return ExitCode.USAGE;
        } catch (CommandException e) {
            e.lines().forEach(streams::printError);
            return ExitCode.SOFTWARE;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(line, String.valueOf(e.getMessage()), e);
        }
        return 0;
    }

    private void run() {
        Path checked = task.check;
        if (checked == null && !task.schema && !task.table) {
            printEffective(flags.sources(System.getenv()));
            return;
        }
        // The other tasks do not use the flags, but an invalid one is still a usage error.
        List<String> errors = flags.settings().stream()
                .flatMap(setting -> setting.errors().stream())
                .toList();
        if (!errors.isEmpty()) {
            throw new ConfigException(errors);
        }
        if (checked != null) {
            printWarnings(ValidatedNodeConfig.of(ConfigSources.ofFile(checked).read()));
            streams.line(checked + ": no errors found");
        } else if (task.schema) {
            streams.line(ConfigJsonSchemaGenerator.of(Settings.ALL).toPrettyString());
        } else {
            streams.line(ConfigReferenceGenerator.markdown(Settings.ALL));
        }
    }

    private void printWarnings(ValidatedNodeConfig config) {
        config.configuration().warnings().forEach(streams::printError);
        ClusterIdCheck.warning(config.member().gossip().getNode().getClusterId())
                .ifPresent(streams::printError);
        missingSecret(config, false).ifPresent(streams::printError);
    }

    /**
     * Returns the error of a member whose gossip address, or else a seed, takes it beyond the loopback without a secret.
     *
     * @param mustBeCertain whether to ignore host names, which may resolve to the loopback
     */
    private static Optional<String> missingSecret(ValidatedNodeConfig config, boolean mustBeCertain) {
        GossipNodeOptions node = config.member().gossip().getNode();
        boolean followsSeeds = node.getListenAddress().equals(GossipNodeOptions.DEFAULT_LISTEN_ADDRESS);
        return (followsSeeds ? node.getSeedNodes().stream() : Stream.of(node.getListenAddress()))
                .map(address -> HostPort.parse("address", address))
                .filter(address -> !HttpAddressAdvertiser.isLoopback(address.host()))
                .filter(address -> !mustBeCertain || address.literal().isPresent())
                .findFirst()
                .flatMap(address -> SecretRule.missingSecret(
                        node,
                        "With " + address + ", the member " + (mustBeCertain ? "will" : "may")
                                + " refuse to start: it would listen beyond the loopback"));
    }

    private void printEffective(ConfigSources sources) {
        ValidatedNodeConfig loaded = ValidatedNodeConfig.of(sources.read(), sources.credentials());
        // With --check, this is only a warning, because variables may add the secret to a file.
        missingSecret(loaded, true).ifPresent(error -> {
            throw new ConfigException(List.of(error));
        });
        sources.warnings(System.getProperties()).forEach(streams::printError);
        printWarnings(loaded);
        Stream.of(CredentialVariable.values())
                .filter(name -> Settings.OF_PROGRAM.find(name.fileKey()).isPresent()
                        && sources.credentials().variable(name) != null)
                .forEach(name -> streams.printError(name.variable() + " is set too; its value is never shown"));
        streams.line(
                json
                        ? TextTable.visibleJson(EffectiveConfigFormatter.json(loaded.configuration())
                                .toPrettyString())
                        : String.join("\n", EffectiveConfigFormatter.lines(loaded.configuration())));
    }
}
