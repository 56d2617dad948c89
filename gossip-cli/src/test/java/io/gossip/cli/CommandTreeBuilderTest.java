/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandTreeBuilderTest {
    @ParameterizedTest
    @CsvSource({"--help, --listen-addr", "-h, --listen_addr", "--version, gossip", "-V, gossip"})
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
