/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DecodeCommandTest {
    // A BadCluster datagram is a header and nothing else.
    private static final String HEX = "53b00003";
    private static final byte[] RAW = {0x53, (byte) 0xb0, 0, 3};

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @Test
    void decodesHexArgument() throws IOException {
        assertIsTheDatagram(CommandResult.of("decode", "--hex", HEX));
        assertIsTheDatagram(CommandResult.of("decode", "--hex=53 B0 00\n03"));
    }

    @Test
    void decodesADeflateBlock() {
        CommandResult run =
                CommandResult.of("decode", "--hex", "53b00002 801400 636062c83364648000967a0606c6021906340000 00");

        assertThat(run.out())
                .containsIgnoringWhitespaces("\"type\":\"deflate\"")
                .containsIgnoringWhitespaces("\"nodeId\":\"n1\"");
    }

    @Test
    void decodesStatelessPartsOfV2Digest() {
        CommandResult run = CommandResult.of("decode", "--hex", "53b00201 01 00 01 40 02 46300498 01 0300 00");

        assertThat(run.out()).containsIgnoringWhitespaces("""
    "buckets":[{"bits":0,"prefix":0,"form":"news","members":2,"check":"98043046","heartbeatsLow":[3,null]}]
    """);
    }

    @Test
    void decodesRawBytes() throws IOException {
        assertIsTheDatagram(CommandResult.of(RAW, "decode", "-"));
        assertIsTheDatagram(CommandResult.of(RAW, "decode"));
        assertIsTheDatagram(CommandResult.of(RAW, "decode", "--file", "-"));
        assertIsTheDatagram(CommandResult.of("decode", "--file", file(RAW)));
    }

    @Test
    void decodesHexTextFromAFileOrStandardInput() throws IOException {
        byte[] text = "  53b0\n0003\r\n".getBytes(US_ASCII);

        assertIsTheDatagram(CommandResult.of(text, "decode", "--hex"));
        assertIsTheDatagram(CommandResult.of(text, "decode", "--hex", "-"));
        assertIsTheDatagram(CommandResult.of(text, "decode", "-", "--hex"));
        assertIsTheDatagram(CommandResult.of("decode", "--hex", "--file", file(text)));
        assertIsTheDatagram(CommandResult.of("decode", "--file", file(text), "--hex"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "53:B0:00:03",
                "53-b0-00-03",
                "0x53, 0xb0, 0x00, 0x03",
                "\\x53\\xb0\\x00\\x03",
                "53\u00a0b0 00\u2009 03"
            })
    void acceptsCommonHexNotations(String text) throws IOException {
        assertIsTheDatagram(CommandResult.of("decode", "--hex", text));
        assertIsTheDatagram(CommandResult.of(text.getBytes(UTF_8), "decode", "--hex"));
        assertIsTheDatagram(CommandResult.of(("\uFEFF" + text).getBytes(UTF_8), "decode", "--hex"));
        assertIsTheDatagram(CommandResult.of(("\uFEFF" + text).getBytes(UTF_16LE), "decode", "--hex"));
        assertThat(CommandResult.of(("\uFEFF" + text + "\r\n").getBytes(UTF_16BE), "decode", "--lines")
                        .out())
                .contains("\"type\":\"BadCluster\"")
                .hasLineCount(1);
    }

    @Test
    void suggestsHexOptionForHexInput() {
        assertThat(CommandResult.of(HEX.getBytes(US_ASCII), "decode").err())
                .startsWith("BAD_MAGIC at offset 0: ")
                .endsWith("; the input looks like hexadecimal text, so add --hex\n");
        assertThat(CommandResult.of(new byte[] {1, 2, 3, 4}, "decode").err()).doesNotContain("--hex");
    }

    @Test
    void recognisesEncryptedDatagram() {
        assertThat(CommandResult.of(new byte[] {0x5e, (byte) 0xa1, 0, 0}, "decode")
                        .err())
                .contains("is encrypted");
    }

    @Test
    void reportsMalformedDatagram() {
        CommandResult run = CommandResult.of("decode", "--hex", "");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).matches("SHORT_HEADER at offset \\d+: .+\n");
        assertThat(CommandResult.of("decode", "--hex=").err()).startsWith("SHORT_HEADER");
        assertThat(CommandResult.of("decode", "-").err()).startsWith("SHORT_HEADER");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "xy", "53b0\u00e9", "0x5", "5,3", "53.b0"})
    void rejectsInvalidHexArgument(String hex) {
        CommandResult run = CommandResult.of("decode", "--hex", hex);

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err()).startsWith("gossip: ").hasLineCount(1);
    }

    @Test
    void rejectsInvalidHexInput() {
        assertThat(CommandResult.of("zz".getBytes(US_ASCII), "decode", "--hex").status())
                .isEqualTo(2);
    }

    @Test
    void rejectsConflictingInputs() throws IOException {
        assertThat(CommandResult.of("decode", "--hex", HEX, "--file", file(RAW)).status())
                .isEqualTo(2);
        assertThat(CommandResult.of("decode", "--file", file(RAW), "-").status())
                .isEqualTo(2);
        assertThat(CommandResult.of("decode", "--hex", HEX, "-").status()).isEqualTo(2);
        assertThat(CommandResult.of("decode", "--lines", "--hex", HEX).status()).isEqualTo(2);
        assertThat(CommandResult.of("decode", "datagram.bin").status()).isEqualTo(2);
    }

    @Test
    void reportsUnreadableFile() {
        String file = directory.resolve("absent").toString();
        CommandResult run = CommandResult.of("decode", "--file", file);

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("gossip: cannot read " + file + ": no such file\n");
        assertThat(CommandResult.of("decode", "--file", directory.toString()).err())
                .hasLineCount(1);
    }

    @Test
    void printsOneLinePerInputLine() throws JsonProcessingException {
        CommandResult run =
                CommandResult.of((HEX + "\n\r\n53\nno hex\n" + HEX).getBytes(US_ASCII), "decode", "--lines");
        List<String> lines = run.out().lines().toList();

        assertThat(run.status()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(lines).hasSize(5);
        assertThat(json(lines.get(0)).path("type").asText()).isEqualTo("BadCluster");
        assertThat(json(lines.get(1)).at("/error/code").asText()).isEqualTo("SHORT_HEADER");
        assertThat(json(lines.get(2)).at("/error/code").asText()).isEqualTo("SHORT_HEADER");
        assertThat(json(lines.get(2)).at("/error/offset").isInt()).isTrue();
        assertThat(json(lines.get(2)).at("/error/message").asText()).isNotEmpty();
        assertThat(json(lines.get(3)).at("/error/code").asText()).isEqualTo("BAD_HEX");
        assertThat(lines.get(4)).isEqualTo(lines.get(0));
    }

    @Test
    void printsNothingForEmptyInput() {
        assertThat(CommandResult.of("decode", "--lines").out()).isEmpty();
    }

    private static void assertIsTheDatagram(CommandResult run) throws JsonProcessingException {
        assertThat(run.err()).isEmpty();
        assertThat(run.status()).isZero();
        assertThat(json(run.out()).path("type").asText()).isEqualTo("BadCluster");
        assertThat(run.out()).endsWith("}\n").hasLineCount(6);
    }

    private static JsonNode json(String text) throws JsonProcessingException {
        return new ObjectMapper().readTree(text);
    }

    private String file(byte[] content) throws IOException {
        return Files.write(directory.resolve("datagram"), content).toString();
    }
}
