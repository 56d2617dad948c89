/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static io.gossip.cli.config.CommandLines.sources;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.config.internal.source.ConfigException;
import io.gossip.eventbus.internal.index.OfferKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OfferEntryTest {
    private static final String REPORTS = "http://:9100/health+version=1.10+note=a%20b%2C%2Bc=d+empty=";
    private static final String CACHE = "tcp://:6379+city=Zürich";
    private static final List<OfferEntry> BOTH = List.of(
            entry("reports", 9100, "/health", Map.of("version", "1.10", "note", "a b,+c=d", "empty", "")),
            new OfferEntry(new OfferKey("cache.v1", 6379, null, List.of(), false, Map.of("city", "Zürich")), null));

    @TempDir
    Path directory = Path.of("unset");

    @Test
    void readsFlagsAndVariablesAlike() {
        assertThat(offers(sources(Map.of(), "--offer", "reports=" + REPORTS, "--offer=cache.v1=" + CACHE)))
                .isEqualTo(BOTH);
        for (String form :
                List.of("reports=%s,cache.v1=%s", "\"reports=%s, cache.v1=%s\"", "reports=%s,cache.v1=%s\r")) {
            assertThat(offers(sources(Map.of("GOSSIP_OFFER", form.formatted(REPORTS, CACHE)))))
                    .as(form)
                    .isEqualTo(BOTH);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            yaml       | offer:%n  reports: %s  # a comment%n  cache.v1: %s%n
            yaml       | offer: {reports: %s, cache.v1: %s}%n
            yaml       | offer:%n  reports: '%s'%n  cache.v1: "%s"
            json       | {"offer": {%n"reports": "%s",%n"cache.v1": "%s"}}%n
            properties | offer.reports=%s%noffer.cache.v1=%s%n
            properties | offer.reports = %s  %noffer.cache.v1: %s%n
            properties | offer.reports="%s"%noffer.cache.v1='%s'%nservice-type.cache="true"%n
            """)
    void readsEveryFileFormatAsEditorsSaveIt(String extension, String form) throws IOException {
        for (String newline : List.of("\n", "\r\n")) {
            String text = form.replace("%n", newline).formatted(REPORTS, CACHE);
            for (byte[] content : List.of(
                    text.getBytes(StandardCharsets.UTF_8),
                    ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8),
                    ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE))) {
                Path file = Files.write(directory.resolve("gossip." + extension), content);

                assertThat(offers(ConfigSources.ofFile(file))).containsExactlyInAnyOrderElementsOf(BOTH);
            }
        }
    }

    @DisabledOnOs(OS.WINDOWS)
    @ParameterizedTest
    @ValueSource(strings = {"printf %%s %s", "GOSSIP_OFFER=%s; printf %%s $GOSSIP_OFFER"})
    void needsNoQuotesInAShell(String command) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", command.formatted("reports=" + REPORTS)).start();
        String argument = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(offers(sources(Map.of(), "--offer", argument))).containsExactly(BOTH.get(0));
    }

    @Test
    void sendsThePathAsItIsWritten() {
        assertThat(offers(sources(Map.of(), "--offer=a=http://:1/a%2Bb?full=1&x=y+v=2")))
                .containsExactly(entry("a", 1, "/a%2Bb?full=1&x=y", Map.of("v", "2")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            reports                       | expected NAME=CHECK
            a=                            | expected http://:PORT/PATH or tcp://:PORT
            a=9100                        | got '9100'
            a=https://:9100/              | expected http://:PORT/PATH
            a=http://localhost:9100/      | remove 'localhost'
            a=http://[::1]:9100/          | remove '[::1]'
            a=http://:9100                | needs a path
            a=tcp://:6379/ping            | remove the path '/ping'
            a=tcp://:0                    | from 1 to 65535, got '0'
            a=tcp://:65536                | from 1 to 65535, got '65536'
            a=tcp://:99999999999          | from 1 to 65535
            a=tcp://:${PORT}              | got '${PORT}'
            a b=tcp://:1                  | service name
            ..=tcp://:1                   | service name
            a=http://:1/health#version=2  | metadata is written as +KEY=VALUE
            a=http://:1/health version=2  | metadata is written as +KEY=VALUE
            a=http://:1/,b=tcp://:2       | an entry of its own
            a=tcp://:1+v=2&w=3            | %26
            a=tcp://:1+v=${VERSION}       | placeholders are not expanded
            a=tcp://:1+v="2"              | %22
            a=tcp://:1+v=1.2+build        | %2B
            a=tcp://:1+                   | +KEY=VALUE
            a=tcp://:1+v=100%             | %25
            a=tcp://:1+v=%FF              | not UTF-8
            a=tcp://:1+v=1+v=2            | 'v' is given twice
            a=tcp://:1+a/b=1              | metadata key
            """)
    void aBadEntryNamesItsCause(String entry, String cause) {
        assertThatThrownBy(() -> offers(sources(Map.of(), "--offer", entry)))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("--offer: ")
                .hasMessageContaining(cause);
    }

    @Test
    void reportsEveryBadEntryOfAFileWithItsName() throws IOException {
        Path file =
                Files.writeString(directory.resolve("gossip.yaml"), "offer:\n  a: 1\n  b: tcp://:2\n  c: udp://:3\n");

        assertThatThrownBy(() -> offers(ConfigSources.ofFile(file)))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        rejected -> assertThat(rejected.errors())
                                .satisfiesExactly(
                                        first -> assertThat(first).contains("gossip.yaml:", "'a'"),
                                        second -> assertThat(second).contains("gossip.yaml:", "'c'")));
    }

    @Test
    void leavesRoomForTheOffersOfAReload() {
        String large = "=tcp://:1+note=" + "x".repeat(5_000);

        assertThat(offers(sources(Map.of(), "--offer=a" + large))).hasSize(1);
        assertThatThrownBy(() -> offers(sources(Map.of(), "--offer=a" + large, "--offer=b" + large)))
                .hasMessageContaining("the limit is 8192");
    }

    private static OfferEntry entry(String name, int port, String path, Map<String, String> metadata) {
        return new OfferEntry(new OfferKey(name, port, null, List.of(), false, metadata), path);
    }

    private static List<OfferEntry> offers(ConfigSources sources) {
        return ValidatedNodeConfig.of(sources.read()).offers();
    }
}
