/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.console.CommandStreams;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class CommandTreeBuilderTest {
    @ParameterizedTest
    @CsvSource({"--help, Commands:", "-h, Examples:", "--version, gossip", "-V, gossip"})
    void printsHelpAndVersionOnStandardOutput(String option, String expected) {
        CommandResult run = CommandResult.of(option);

        assertThat(run.status()).isZero();
        assertThat(run.out()).contains(expected);
        assertThat(run.err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"node, --gossip-interval", "demo, five members", "decode, --lines"})
    void explainsEachCommand(String command, String expected) {
        CommandResult run = CommandResult.of(command, "--help");

        assertThat(run.status()).isZero();
        assertThat(run.out()).contains("gossip " + command).contains(expected);
        assertThat(run.err()).isEmpty();
        assertThat(CommandResult.of("help", command)).isEqualTo(run);
    }

    @ParameterizedTest
    @CsvSource({"node -V", "members --version", "secret status -V", "generate-completion -V", "--demo -V"})
    void aCommandPrintsTheVersionThatItsHelpOffers(String arguments) {
        assertThat(CommandResult.of(arguments.split(" "))).isEqualTo(CommandResult.of("--version"));
    }

    private static CommandLine tree() {
        return CommandTreeBuilder.create(new CommandStreams(System.in, System.out, System.err));
    }

    @Test
    void theHelpFitsOnAScreenAndBeginsWithEveryCommand() {
        List<String> lines = CommandResult.of("--help").out().lines().toList();

        assertThat(lines).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(lines.subList(2, lines.indexOf("")))
                .flatMap(line -> List.of(line.strip().replaceFirst(" {2}.*", "").split(", ", -1)))
                .containsExactlyInAnyOrderElementsOf(tree().getSubcommands().keySet());
        assertThat(lines)
                .filteredOn(line -> line.startsWith("  gossip "))
                .hasSize(2)
                .allMatch(example -> tree().parseArgs(
                                example.substring("  gossip ".length()).split(" ", -1))
                        .hasSubcommand());
    }

    @ParameterizedTest
    @CsvSource({"node", "config"})
    void listsEveryOptionOnceWithTheUsualOnesFirst(String command) {
        String help = CommandResult.of(command, "--help").out();
        List<String> names = Pattern.compile("(?m)^ {2,6}(?:-\\w, )?(--[\\w-]+)")
                .matcher(help)
                .results()
                .map(name -> name.group(1))
                .toList();
        CommandSpec spec =
                Objects.requireNonNull(tree().getSubcommands().get(command)).getCommandSpec();

        assertThat(names)
                .map(spec::findOption)
                .containsExactlyInAnyOrderElementsOf(spec.options().stream()
                        .filter(option -> !option.hidden())
                        .toList());
        assertThat(help)
                .containsSubsequence(
                        "Usual options:",
                        "--seed=",
                        "Failure detection:",
                        "--phi-threshold=",
                        "HTTP API:",
                        "--tls-cert=")
                .contains("--listen_addr");
    }

    @Test
    void aCommandOnItsOwnRespondsAsInTheWholeTree() {
        for (String command : tree().getSubcommands().keySet()) {
            for (String rest : List.of(" --help", " --bogus members")) {
                String[] args = (command + rest).split(" ", -1);
                ByteArrayOutputStream text = new ByteArrayOutputStream();
                PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
                int status = CommandTreeBuilder.create(new CommandStreams(System.in, out, out))
                        .execute(args);

                CommandResult alone = CommandResult.of(args);

                assertThat(alone.status()).isEqualTo(status);
                assertThat(alone.out() + alone.err())
                        .isNotEmpty()
                        .isEqualToNormalizingNewlines(text.toString(StandardCharsets.UTF_8));
            }
        }
    }

    @Test
    void helpWithoutArgumentPrintsRootHelp() {
        assertThat(CommandResult.of("help")).isEqualTo(CommandResult.of("--help"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "--lissten-addr 1.2.3.4:5; ', did you mean ''--listen-addr''? (see gossip --help)'",
                "node --fanuot=3; ', did you mean ''--fanout''? (see gossip node --help)'",
                "members --tineout 1s; ', did you mean ''--timeout''? (see gossip members --help)'",
                "members --qwertyuiop; ' ''--qwertyuiop'' (see gossip members --help)'",
                "members one; ' ''one'' (see gossip members --help)'",
                "node --fanout many; ' (see gossip node --help)'",
                "membres; ', did you mean ''members''? (see gossip --help)'",
                "help membres; ', did you mean ''members''? (see gossip --help)'",
                "qwertyuiop; 'secret, group, singletons, identity, doctor, generate-completion, help (see gossip --help)'"
            })
    void usageErrorPointsToHelpOfCommand(String arguments, String end) {
        CommandResult run = CommandResult.of(arguments.split(" "));

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err()).hasLineCount(1).startsWith("gossip: ").endsWith(end + "\n");
    }

    @ParameterizedTest
    @CsvSource({"mem, members", "members --tim, --timeout", "simulate --det, --detection-study", "help dem, demo"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs bash")
    void shellsCompleteCommandsAndOptions(String typed, String completed, @TempDir Path directory)
            throws IOException, InterruptedException {
        Path script = Files.writeString(
                directory.resolve("completion"),
                CommandResult.of("generate-completion").out());
        Process bash = new ProcessBuilder(
                        "bash",
                        "-c",
                        "source \"$1\"; COMP_WORDS=(gossip $2); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _complete_gossip;"
                                + " echo \"${COMPREPLY[@]}\"",
                        "bash",
                        script.toString(),
                        typed)
                .redirectErrorStream(true)
                .start();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains(completed);
        assertThat(bash.waitFor()).isZero();
    }
}
