/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SimulateCommandTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private String file(String text) throws IOException {
        return Files.writeString(directory.resolve("a.scenario"), text).toString();
    }

    @Test
    void runsAScenarioOfTheCatalogueAndWritesReports() throws IOException {
        Path json = directory.resolve("run.json");
        Path html = directory.resolve("run.html");

        CommandResult run = CommandResult.of("simulate", "leave", "--json", json.toString(), "--html", html.toString());

        assertThat(run.status()).as(run.err()).isZero();
        assertThat(run.out()).startsWith("leave: all invariants held\n");
        JsonNode read = new ObjectMapper().readTree(json.toFile());
        assertThat(read.get("scenario").asText()).isEqualTo("leave");
        assertThat(read.get("passed").asBoolean()).isTrue();
        assertThat(Files.readString(html)).startsWith("<!doctype html>");
    }

    @Test
    void violationExitsWithStatusOneAndPrintsTheReplayCommand() throws IOException {
        String file = file("""
                scenario paused
                members 3
                interval 100ms
                detector 8 500ms
                at 5s pause 2 for 10s
                expect no-false-deaths
                """);

        CommandResult run = CommandResult.of("simulate", file, "--random-seed", "7");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).contains("violated: no-false-deaths");
        assertThat(run.err())
                .startsWith("replay: gossip simulate " + file + " --random-seed 7\n")
                .contains("report it as a bug");
    }

    @Test
    void nodeDefaultsEnableTheLifeLine() throws IOException {
        String file = file("""
                scenario killed
                at 10s crash 3
                at 10s expect 1-2 sees-dead 3 within 100ms
                """);

        assertThat(CommandResult.of("simulate", file).status()).isEqualTo(1);
        assertThat(CommandResult.of("simulate", file, "--node-defaults").status())
                .isZero();
        assertThat(CommandResult.of("simulate", "--list", "--node-defaults").status())
                .isEqualTo(2);
    }

    @Test
    void readsCommonEncodingsAndLineEndings() throws IOException {
        String text = "scenario t\nabout M\u00fcller\ninterval 100ms\nexpect converged within 20s\n";
        for (byte[] saved : List.of(
                text.getBytes(ISO_8859_1), // a Latin-1 character in the description is no reason to reject the file
                ("\uFEFF" + text).getBytes(UTF_8),
                ("\uFEFF" + text).getBytes(UTF_16LE),
                text.replace("\n", "\r\n").getBytes(UTF_8))) {
            CommandResult run = CommandResult.of(
                    "simulate", Files.write(directory.resolve("saved"), saved).toString());
            assertThat(run.status()).as(run.err()).isZero();
        }

        byte[] key = "scenario t\nat 1s write 1 gr\u00fcn x\n".getBytes(ISO_8859_1);
        CommandResult run = CommandResult.of(
                "simulate", Files.write(directory.resolve("saved"), key).toString());
        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err()).contains("line 2: this line is not valid UTF-8");
    }

    @Test
    void exploresAGivenNumberOfScenarios() {
        CommandResult run = CommandResult.of("simulate", "--explore", "--count", "3", "--random-seed", "4");

        assertThat(run.status()).as(run.out()).isZero();
        assertThat(run.out()).startsWith("3 scenarios from random seed 4, ").hasLineCount(1);
        assertThat(run.err())
                .startsWith("waivers: ")
                .contains("with any waiver, 0 (0.0 %) with a whole-run waiver, ", "% of member-time waived");
    }

    @Test
    void listsTheCatalogue() {
        assertThat(CommandResult.of("simulate", "--list").out()).contains("partition-heals\t");
    }

    @Test
    @Tag("slow")
    void printsTheScaleStudy() throws IOException {
        Path json = directory.resolve("scale.json");
        CommandResult run = CommandResult.of(
                "simulate", "--scale-study", "--members", "3", "--node-id-bytes", "20", "--json", json.toString());
        assertThat(run.status()).as(run.err()).isZero();
        assertThat(run.out()).contains("| members | node id |", "| 3 | 20 B | V0 |", "| 3 | 20 B | V1 |");
        assertThat(Files.readString(json)).startsWith("[{\"members\":3,").endsWith("}]\n");
        assertThat(CommandResult.of("simulate", "--scale-study", "--members", "1")
                        .err())
                .contains("--members must be between 2 and 10000");
    }

    @Test
    @Tag("slow")
    void modelsAllButAFewMembers() {
        CommandResult run = CommandResult.of("simulate", "--scale-study", "--members", "3,20", "--real-engines", "1");
        assertThat(run.out()).contains("| 3 | 9 B | V2 |", "| 20 | 40 B | V2 |").doesNotContain("V0", "NaN");
        assertThat(CommandResult.of("simulate", "--scale-study", "--members", "3", "--real-engines", "2")
                        .err())
                .contains("--real-engines must be at least 1 and at most --members minus 2");
    }

    @Test
    void usageErrorExitsWithStatusTwo() throws IOException {
        assertThat(CommandResult.of("simulate").err())
                .contains("specify exactly one of FILE, --explore, --detection-study, --scale-study and --list");
        assertThat(CommandResult.of("simulate", "--explore", "leave").status()).isEqualTo(2);
        assertThat(CommandResult.of("simulate", "no-such-scenario").err())
                .contains("cannot read no-such-scenario: no such file");
        CommandResult mistake = CommandResult.of("simulate", file("scenario a\nmembres 3\n"));
        assertThat(mistake.status()).isEqualTo(2);
        assertThat(mistake.err()).contains("line 2: expected about, members");
    }

    @Test
    void rejectsALossOutsideZeroToHundredPercent() {
        for (String event : new String[] {"deaf:150", "deaf:-5", "deaf:NaN"}) {
            CommandResult result = CommandResult.of("simulate", "--detection-study", "--event", event);
            assertThat(result.status()).isEqualTo(2);
            assertThat(result.err()).contains(event, "from 0 to 100");
        }
    }
}
