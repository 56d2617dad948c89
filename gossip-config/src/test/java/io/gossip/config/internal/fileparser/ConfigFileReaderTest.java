/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.config.internal.source.ParsedConfigFile;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.source.SampleKeys;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfigFileReaderTest {
    private static final String YAML = """
            # who
            bind-addr: 0.0.0.0:7280
            seed:
              - a.example:1
              - "[2001:db8::7]:2"
            set: {version: 1.10, empty: "", on: yes, "a=b": "x=y"}
            type:
              indexer: true
            interval: 250ms
            limit: 65536
            phi: 7.5
            mode: slow
            strict: true
            token-file: secrets/readers
            """;
    private static final String JSON = """
            {"bind-addr": "0.0.0.0:7280", "seed": ["a.example:1", "[2001:db8::7]:2"],
             "set": {"version": 1.10, "empty": "", "on": "yes", "a=b": "x=y"}, "type": {"indexer": true},
             "interval": "250ms", "limit": 65536, "phi": 7.5, "mode": "slow", "strict": true,
             "token-file": "secrets/readers"}
            """;
    private static final String PROPERTIES = """
            # a comment, even with a backslash at its end \\
            bind-addr = 0.0.0.0:7280
            seed: a.example:1, \\
                  [2001:db8::7]:2
            set.version=1.10
            set.empty=
            set.on=yes
            set.a\\=b=x=y
            type.indexer=true
            interval=250ms
            limit=65536
            phi=7.5
            mode=slow
            strict=true
            token-file=secrets/readers
            """;

    @TempDir
    Path directory = Path.of("unset");

    @Test
    void readsTheSameFromEachFormat() throws IOException {
        Map<String, List<String>> expected = new LinkedHashMap<>();
        expected.put("bind-addr", List.of("0.0.0.0:7280"));
        expected.put("seed", List.of("a.example:1", "[2001:db8::7]:2"));
        expected.put("set", List.of("version=1.10", "empty=", "on=yes", "a=b=x=y"));
        expected.put("type", List.of("indexer=true"));
        expected.put("interval", List.of("250ms"));
        expected.put("limit", List.of("65536"));
        expected.put("phi", List.of("7.5"));
        expected.put("mode", List.of("slow"));
        expected.put("strict", List.of("true"));
        expected.put("token-file", List.of(directory.resolve("secrets/readers").toString()));

        assertThat(values(read("a.yaml", YAML))).isEqualTo(expected);
        assertThat(values(read("a.yml", YAML))).isEqualTo(expected);
        assertThat(values(read("a.json", JSON))).isEqualTo(expected);
        assertThat(values(read("a.properties", PROPERTIES))).isEqualTo(expected);
    }

    @Test
    void oneValueNeedsNoList() throws IOException {
        assertThat(values(read("a.yaml", "seed: a.example:1"))).containsEntry("seed", List.of("a.example:1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.yaml", "a.json", "a.properties"})
    void acceptsAnyLineEndingAndByteOrderMark(String name) throws IOException {
        String text = name.endsWith("yaml") ? YAML : name.endsWith("json") ? JSON : PROPERTIES;
        Map<String, List<String>> expected = values(read(name, text));
        Path file = directory.resolve(name);

        for (String saved : List.of(
                text.replace("\n", "\r\n"), text.strip(), text.replaceAll("(?<!\\\\)\n", "  \n"), text + "\n\n")) {
            for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
                Files.writeString(file, "\uFEFF" + saved, charset);
                assertThat(values(ConfigFileReader.read(file, SampleKeys.KEYS).settings()))
                        .as(charset + " " + saved)
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void recordsTheLineOfEachSetting() throws IOException {
        assertThat(lines(read("a.yaml", YAML))).containsEntry("bind-addr", 2).containsEntry("strict", 13);
        assertThat(lines(read("a.json", JSON))).containsEntry("bind-addr", 1).containsEntry("interval", 3);
        assertThat(lines(read("a.properties", PROPERTIES)))
                .containsEntry("seed", 3)
                .containsEntry("set", 5)
                .containsEntry("strict", 14);
    }

    @ParameterizedTest
    @CsvSource({"a.yaml, '', ", "b.yaml, # nothing, ", "c.json, {}, ", "d.properties, '', ", "e.yaml, \uFEFF# mark,"})
    void mayBeEmpty(String name, String text) throws IOException {
        assertThat(read(name, text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                a.yaml | intervall: 1s                 | 1: unknown key 'intervall', did you mean 'interval'?
                a.yaml | bind_addr: a:1                | 1: unknown key 'bind_addr', did you mean 'bind-addr'?
                a.yaml | something-else: 1             | 1: unknown key 'something-else', correct or remove it: docs/reference/settings.md
                a.yaml | config: x.yaml                | 1: unknown key 'config'
                a.yaml | seed: {a: 1}                  | 1: seed: expected a list, each item HOST:PORT
                a.yaml | seed: [[a:1]]                 | 1: seed: item 1: expected HOST:PORT
                a.yaml | phi: '"8"'                    | 1: phi: expected a number, got the text '8'
                a.yaml | phi: 8, phi: 9                | 2: phi: given twice, first at
                a.yaml | interval: 1                   | 1: interval: expected a duration like 100ms
                a.yaml | interval:                     | 1: interval: expected a duration like 100ms
                a.yaml | interval-ms: 1.5              | 1: interval-ms: expected a whole number, got the number 1.5
                a.yaml | strict: on                    | 1: strict: expected true or false, got the text 'on'
                a.yaml | mode: true                    | 1: mode: expected fast or slow, got true without quotes
                a.yaml | set: [a=1]                    | 1: set: expected a map, each value text
                a.yaml | set: {a: {b: c}}              | 1: set: 'a': expected text, got a map
                a.yaml | set: {a: 1, d: ~}             | 1: set: 'd': expected text, got nothing; write "" for
                a.yaml | set: {a: 1, a: 2}             | 1: set: 'a' is given twice
                a.yaml | type: {a: maybe}              | 1: type: 'a': expected true or false, got the text 'maybe'
                a.json | {"seed": ["a:1", null]}       | 1: seed: item 2: expected HOST:PORT
                a.yaml | mode: &x slow, interval: *x   | 2: interval: expected a duration like 100ms, 1s, 10m, 24h or PT1S, got an alias
                a.yaml | phi:\u00a08                       | 1: expected a map of keys and values, got the text 'phi:\u00a08'; replace the no-break space
                a.yaml | - a                           | 1: expected a map of keys and values, got a list
                a.yaml | 'phi: 8, ---, phi: 9'         | 3: unexpected content after the first document
                a.json | {"phi": 8} {}                 | 1: unexpected content after the first document
                a.properties | phy=8                   | 1: unknown key 'phy', did you mean 'phi'?
                a.properties | set=a                   | 1: set: expected a map
                a.properties | set.a=1,set.a=2         | 2: set: 'a' is given twice
                a.properties | seed.a=1                | 1: unknown key 'seed.a'
                a.properties | phi=\\u00g0             | 1: invalid properties syntax
                a.properties | mode=C:\\temp          | 1: a single backslash starts an escape sequence
                a.properties | mode=dir\\data         | 1: a single backslash starts an escape sequence
                """)
    void reportsErrorsWithTheirLine(String name, String text, String error) throws IOException {
        String content = text.replace(name.endsWith("json") || text.contains("{") ? "\0" : ",", "\n")
                .replace("\n ", "\n")
                .replace("'\"", "\"")
                .replace("\"'", "\"");
        Path file = directory.resolve(name);
        assertThat(errors(name, content))
                .first()
                .asString()
                .startsWith(file + ":")
                .contains(error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mode: !ENV slow",
                "interval: !duration 5s",
                "seed: !hosts [a:1]",
                "set: !labels {a: b}",
                "set: {a: !!timestamp 2020-01-01}",
                "set: {a: ! b}",
                "--- !gossip \nmode: slow"
            })
    void ignoresAYamlTagWithAWarning(String text) throws IOException {
        assertThat(values(read("a.yaml", text)))
                .isNotEmpty()
                .isEqualTo(values(read("a.yaml", text.replaceAll("!\\S* ", ""))));
        assertThat(content("a.yaml", text).warnings())
                .singleElement()
                .asString()
                .contains("a.yaml:1: ignoring a YAML tag");
    }

    @Test
    void readsTheYamlFormsOfNumbersAndBooleans() throws IOException {
        assertThat(values(read("a.yaml", "limit: 65_536\nphi: !!float '7.5'\nstrict: True\nmode: 12:30")))
                .containsEntry("limit", List.of("65536"))
                .containsEntry("phi", List.of("7.5"))
                .containsEntry("strict", List.of("True"))
                .containsEntry("mode", List.of("12:30"));
    }

    @Test
    void continuesAfterTheNestedValueOfAnUnknownKey() throws IOException {
        String text = "{\"other\": {\"a\": [{\"b\": []}], \"phi\": 1},\n\"phi\": true}";

        assertThat(List.of(errors("a.yaml", text), errors("a.json", text)))
                .allSatisfy(errors -> assertThat(errors)
                        .satisfiesExactly(
                                error -> assertThat(error).contains(":1: unknown key 'other'"),
                                error -> assertThat(error).contains(":2: phi: expected a number")));
    }

    @Test
    void acceptsStandardTagsAndQuotedExclamationMarks() throws IOException {
        assertThat(content("a.yaml", "mode: !!str slow\nset: {a: '!b'}").warnings())
                .isEmpty();
    }

    /** Common mistakes. In the input, {@code ~} stands for a newline and {@code >} for a tab. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
                a.yaml | phi: 8~>mode: slow     | 2:1: invalid YAML: tabs are not allowed; indent with spaces
                a.yaml | seed:~>- a:1           | 2:1: invalid YAML: tabs are not allowed; indent with spaces
                a.yaml | mode: "slow~phi: 8     | 1:7: invalid YAML: unclosed quote
                a.yaml | mode: 'slow            | 1:7: invalid YAML: unclosed quote
                a.yaml | mode: "a\\q"           | 1:10: invalid YAML: unknown escape sequence
                a.yaml | seed: [a:1, b:2~phi: 8 | 1:7: invalid YAML: unclosed bracket; add ']'
                a.yaml | set: {a: 1~phi: 8      | 1:6: invalid YAML: unclosed bracket; add '}'
                a.yaml | mode: @slow            | 1:7: invalid YAML: an unquoted value cannot start with '@'; put it in quotes
                a.yaml | mode: a: b             | 1:8: invalid YAML: unexpected ':'
                a.yaml | mode: slow~  phi: 8    | 2:6: invalid YAML: unexpected ':'
                a.yaml | phi: 8~mode~           | 2:1: invalid YAML: the key has no value; write KEY: VALUE
                a.yaml | phi: 8~mode: §            | 2:7: invalid YAML: the character U+0001 is not allowed
                a.yaml | {{ phi: 8 }}           | 1:3: invalid YAML: a key must be plain text
                a.yaml | [phi]: 8               | 1:2: invalid YAML: a key must be plain text
                a.yaml | phi: &x 8~*x : 9       | 2:3: invalid YAML: a key must be plain text
                a.yaml | phi: }                 | 1:6: invalid YAML: check this line and the lines above
                a.json | {"phi": 8,}            | 1:11: invalid JSON: put names and strings in double quotes
                a.json | {phi: 8}               | 1:2: invalid JSON: put names and strings in double quotes
                a.json | {"phi": 08}            | 1:10: invalid JSON: put names and strings in double quotes
                a.json | {"phi": 8              | invalid JSON: unexpected end of file
                """)
    void reportsSyntaxErrorsWithPositionAndAdvice(String name, String text, String error) throws IOException {
        String content = text.strip().replace("~", "\n").replace(">", "\t").replace('§', '\1');

        assertThat(errors(name, content))
                .first()
                .asString()
                .startsWith(directory.resolve(name) + ":")
                .contains(error)
                .doesNotContain("scanning", "parsing", "snakeyaml", "(code", "[Source");
    }

    @Test
    void reportsAllErrorsAndKeepsTheValidSettings() throws IOException {
        ParsedConfigFile content = content("a.yaml", "phi: x\nlimit: 7\nmood: fast\nstrict: 1\n");

        assertThat(content.errors()).hasSize(3);
        assertThat(values(content.settings())).isEqualTo(Map.of("limit", List.of("7")));
    }

    @Test
    void rejectsUnknownFormatsAndUnreadableFiles() throws IOException {
        assertThat(errors("a.toml", "")).hasSize(1);
        Path latin = Files.write(directory.resolve("b.yaml"), "mode: \u00fc".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(ConfigFileReader.read(latin, SampleKeys.KEYS).errors())
                .singleElement()
                .asString()
                .contains("UTF-8");
        assertThatThrownBy(() -> errors("c.yaml", "#".repeat((1 << 20) + 1)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("1 MiB");
        assertThatThrownBy(() -> ConfigFileReader.read(directory.resolve("none.yaml"), SampleKeys.KEYS))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    @Timeout(60) // reading a pipe would block
    void readsRegularFilesOnly() throws IOException, InterruptedException {
        Path folder = Files.createDirectory(directory.resolve("folder.yaml"));
        assertThatThrownBy(() -> ConfigFileReader.read(folder, SampleKeys.KEYS)).hasMessageContaining("is a directory");
        Path endless = directory.resolve("endless.yaml");
        Path pipe = directory.resolve("pipe.yaml");
        assumeTrue(Files.exists(Path.of("/dev/zero"))
                && new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor() == 0);
        Files.createSymbolicLink(endless, Path.of("/dev/zero"));

        assertThatThrownBy(() -> ConfigFileReader.read(pipe, SampleKeys.KEYS)).hasMessageContaining("is a pipe");
        assertThatThrownBy(() -> ConfigFileReader.read(endless, SampleKeys.KEYS))
                .hasMessageContaining("or a device");
        Files.delete(endless); // JUnit warns about links that point outside its temporary directory
    }

    private List<String> errors(String name, String text) throws IOException {
        return content(name, text).errors();
    }

    private List<RawSetting> read(String name, String text) throws IOException {
        ParsedConfigFile content = content(name, text);
        assertThat(content.errors()).isEmpty();
        return content.settings();
    }

    private ParsedConfigFile content(String name, String text) throws IOException {
        return ConfigFileReader.read(Files.writeString(directory.resolve(name), text), SampleKeys.KEYS);
    }

    private static Map<String, List<String>> values(List<RawSetting> settings) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        settings.forEach(setting -> values.put(setting.key().name(), setting.values()));
        return values;
    }

    private static Map<String, Integer> lines(List<RawSetting> settings) {
        Map<String, Integer> lines = new LinkedHashMap<>();
        settings.forEach(setting -> lines.put(
                setting.key().name(), Integer.valueOf(setting.origin().where().replaceFirst(".*:", ""))));
        return lines;
    }
}
