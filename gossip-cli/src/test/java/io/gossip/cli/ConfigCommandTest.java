/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.transport.internal.option.Settings;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfigCommandTest {
    @TempDir
    Path directory = Path.of("unset");

    @Test
    void showsEveryValueWithItsOrigin() throws IOException {
        Path file = Files.writeString(directory.resolve("gossip.yaml"), "seed: [a.example:1]\nfanout: 5\n");

        for (String[] asked : new String[][] {
            {"config", "--config", file.toString(), "--set", "a=1"},
            {"config", "--effective", "--config", file.toString(), "--set", "a=1"}
        }) {
            CommandResult run = CommandResult.of(asked);
            assertThat(run.status()).isZero();
            assertThat(run.out().lines())
                    .hasSameSizeAs(Settings.OF_PROGRAM.all())
                    .anyMatch(line -> line.matches("fanout +5 +.*gossip\\.yaml:2"))
                    .anyMatch(line -> line.matches("set +a=1 +--set"))
                    .anyMatch(line -> line.matches("protocol +auto +default"));
        }
    }

    @Test
    void showsTheSameAsJson() throws IOException {
        Path file = Files.writeString(directory.resolve("gossip.yaml"), "fanout: 5\n");

        JsonNode settings = new ObjectMapper()
                .readTree(CommandResult.of("config", "--json", "--config", file.toString())
                        .out())
                .path("settings");

        assertThat(settings).hasSameSizeAs(Settings.OF_PROGRAM.all());
        assertThat(settings)
                .filteredOn(one -> one.path("key").asText().equals("fanout"))
                .singleElement()
                .hasToString("{\"key\":\"fanout\",\"value\":\"5\",\"source\":\"file\",\"where\":"
                        + Json.encode(file + ":1") + "}");
    }

    @Test
    void doesNotShowTokens() throws IOException {
        Path tokens = Files.writeString(directory.resolve("tokens"), "0123456789abcdef");

        assertThat(CommandResult.of("config", "--write-token-file", tokens.toString())
                        .out())
                .contains(tokens.toString())
                .doesNotContain("0123456789abcdef");
    }

    @Test
    void warnsAboutAYamlTag() throws IOException {
        Path file = Files.writeString(directory.resolve("gossip.yaml"), "cluster-id: !ENV CLUSTER\n");

        for (String option : new String[] {"--check", "--config"}) {
            CommandResult run = CommandResult.of("config", option, file.toString());
            assertThat(run.status()).isZero();
            assertThat(run.err()).contains(file + ":1: ignoring a YAML tag");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # options                                   | status | mentions a missing secret
            --gossip-addr 0.0.0.0:7280                  | 2      | true
            --gossip-addr [2001:db8::1]:7280            | 2      | true
            --seed 192.0.2.1:7280                       | 2      | true
            --seed members:7280                         | 0      | true
            --seed 192.0.2.1:7280 --plain send          | 0      | false
            --seed 192.0.2.1:7280 --plain accept        | 2      | false
            --seed localhost:7280 --gossip-addr [::1]:1 | 0      | false
            """)
    void agreesWithTheStartOnAMissingSecret(String options, int status, boolean isMentioned) {
        CommandResult run = CommandResult.of(("config " + options).split(" ", -1));

        assertThat(run.status()).as(run.err()).isEqualTo(status);
        assertThat(run.err().contains("gossip secret new")).as(run.err()).isEqualTo(isMentioned);
    }

    @Test
    void checksAFile() throws IOException {
        Path good = Files.writeString(directory.resolve("good.yaml"), "fanout: 5\n");
        Path bad = Files.writeString(directory.resolve("bad.yaml"), "fanuot: 5\nseed: a\nphi-threshold: 0\n");

        assertThat(CommandResult.of("config", "--check", good.toString()).status())
                .isZero();
        CommandResult rejected = CommandResult.of("config", "--check", bad.toString());
        assertThat(rejected.status()).isEqualTo(2);
        assertThat(rejected.out()).isEmpty();
        assertThat(rejected.err().lines()).hasSize(3).allMatch(line -> line.startsWith("gossip: " + bad + ":"));
        assertThat(CommandResult.of(
                        "config", "--check", directory.resolve("none.yaml").toString()))
                .isEqualTo(new CommandResult(
                        1,
                        "",
                        "gossip: cannot read the configuration file " + directory.resolve("none.yaml")
                                + ": no such file. Check the path and the file's permissions\n"));
    }

    @Test
    void reportsAllErrorsOfACommandLineAtOnce() throws IOException {
        Path file = Files.writeString(directory.resolve("gossip.yaml"), "max-members: 0\n");

        CommandResult run = CommandResult.of(
                "config",
                "--config=" + file,
                "--fanout",
                "many",
                "--fanuot=3",
                "--phi-threshold=0",
                "--seed=a,b:1,c",
                "--seed",
                "d",
                "--node-id=a",
                "--node_id=b",
                "--plain-socket=perhaps",
                "--allowed-host=http://x,a.example,y/z",
                "--service-type=x=maybe,y",
                "--set=gossip:x=1",
                "stray",
                "--gossip-interval");

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err().lines())
                .extracting(line -> line.replaceFirst("^gossip: ", "")
                        .replaceFirst("\\b(expected|must|starts).*?(, (got|was) .*|$)", "$2"))
                .containsExactlyInAnyOrder(
                        "unknown option '--fanuot=3', did you mean '--fanout'?",
                        "unexpected argument 'stray': put its option before it, or remove it",
                        "--gossip-interval: the value is missing",
                        file + ":1: max-members: , was 0",
                        "--fanout: , got 'many'",
                        "--phi-threshold: , was 0.0",
                        "--seed: , was 'a'",
                        "--seed: , was 'c'",
                        "--seed: , was 'd'",
                        "--node-id: given 2 times, but it takes one value",
                        "--plain-socket: , got 'perhaps'",
                        "--allowed-host: , was 'http://x'",
                        "--allowed-host: , was 'y/z'",
                        "--service-type: 'x': , got 'maybe'",
                        "--service-type: , got 'y'",
                        "--set: key 'gossip:x' ");
    }

    @Test
    void reportsOtherErrorsAlongWithAnUnreadableFile() {
        String file = directory.resolve("none.yaml").toString();

        assertThat(CommandResult.of("config", "--config", file, "--fanout=99"))
                .isEqualTo(new CommandResult(
                        2,
                        "",
                        "gossip: cannot read the configuration file " + file
                                + ": no such file. Check the path and the file's permissions\n"
                                + "gossip: --fanout: must be between 1 and 64, was 99\n"));
        assertThat(CommandResult.of("config", "--config", file, "--fanout=9").status())
                .isEqualTo(1);
    }

    @Test
    void nodeReportsTheFirstErrorAndTheNumberOfOthers() {
        assertThat(CommandResult.of("node", "--fanout=many", "--seed=a", "--interval-ms=x")
                        .err())
                .startsWith("gossip: --")
                .endsWith(
                        "(and 2 more; 'gossip config' with the same options lists all errors) (see gossip node --help)\n")
                .hasLineCount(1);
    }

    @Test
    void shortensAVeryLongValueInAnError() {
        CommandResult run = CommandResult.of("config", "--node-id", "x".repeat(50_000));

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err())
                .startsWith("gossip: --node-id: must be ")
                .hasLineCount(1)
                .hasSizeLessThan(3_000);
    }

    @Test
    void rejectsTwoTasksAtOnce() {
        assertThat(CommandResult.of("config", "--schema", "--effective").status())
                .isEqualTo(2);
    }

    @Test
    void saysWhoHasASettingThatTheProgramLacks() throws IOException {
        Path shared = Files.writeString(directory.resolve("shop.properties"), "cluster-id=shop\nbus-port=7290\n");

        CommandResult run = CommandResult.of("config", "--check", shared.toString());

        assertThat(run.status()).isNotZero();
        assertThat(run.err())
                .contains(":2: ", "'bus-port'", "only applications")
                .doesNotContain("unknown");
        assertThat(CommandResult.of("node", "--bus-port=7290").err()).contains("only applications");
    }

    @Test
    void aNodeDoesNotStartWithABadFile() throws IOException {
        Path bad = Files.writeString(directory.resolve("bad.yaml"), "# who\nfanuot: 5\n");

        CommandResult run = CommandResult.of("node", "--config", bad.toString());

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err())
                .isEqualTo("gossip: " + bad
                        + ":2: unknown key 'fanuot', did you mean 'fanout'? (see gossip node --help)\n");
        assertThat(CommandResult.of("--config", directory.resolve("none.yaml").toString())
                        .status())
                .isEqualTo(1);
    }
}
