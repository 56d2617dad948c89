/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every Java block of the README and the manual is a quotation of code that a test runs. The comment
 * {@code <!-- example:Name -->} before a block names a class of this module. A name with a slash is the path of a file from this
 * module's directory, and may be quoted in XML too. If several tests run a block, commas separate their names.
 */
class ManualExamplesTest {
    // Surefire runs a module's tests in the module's own folder.
    private static final Path ROOT = Path.of("..");
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"|\\w+|\\S");

    private static final Pattern BLOCK = Pattern.compile(
            "(?:<!-- example:(?<program>\\S+) -->\\s+```\\w+|```java)\\n(?<code>.*?)\\n *```", Pattern.DOTALL);

    /** A Java block; {@code program} is empty unless it is a quotation. */
    private record Block(String page, String program, String code) {}

    @Test
    void quotationsMatchTheirPrograms() throws IOException {
        List<Block> quotations =
                blocks().stream().filter(block -> !block.program().isEmpty()).toList();

        assertThat(quotations)
                .isNotEmpty()
                .allSatisfy(block -> assertThat(tokens(Files.readString(source(block.program()))))
                        .as("%s, quoted in %s", block.program(), block.page())
                        .contains(tokens(block.code())));
    }

    @Test
    void everyJavaBlockIsAQuotation() throws IOException {
        assertThat(blocks())
                .filteredOn(block -> block.program().isEmpty())
                .as("blocks without an example: comment; run them in a test with ManualCluster")
                .isEmpty();
    }

    @Test
    void aQuotationMayDifferOnlyInItsLayout() {
        assertThat(tokens("view.await(\n  \"a b\")"))
                .contains(tokens("view\n.await(\"a b\")"))
                .doesNotContain(tokens("wait(\"a b\")"), tokens("await(\"a  b\")"));
    }

    private static Path source(String program) throws IOException {
        if (program.contains("/")) {
            return Path.of(program);
        }
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            List<Path> found =
                    files.filter(file -> file.endsWith(program + ".java")).toList();
            assertThat(found).as("the sources named %s", program).hasSize(1);
            return found.get(0);
        }
    }

    private static List<Block> blocks() throws IOException {
        List<Block> blocks = new ArrayList<>();
        try (Stream<Path> manual = Files.walk(ROOT.resolve("docs"))) {
            for (Path page : Stream.concat(Stream.of(ROOT.resolve("README.md")), manual)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList()) {
                Matcher block = BLOCK.matcher(Files.readString(page));
                while (block.find()) {
                    String program = block.group("program");
                    for (String name : (program == null ? "" : program).split(",", -1)) {
                        blocks.add(new Block(ROOT.relativize(page).toString(), name, block.group("code")));
                    }
                }
            }
        }
        return blocks;
    }

    // A page may break its lines differently from the formatter.
    private static String tokens(String code) {
        return TOKEN.matcher(code).results().map(MatchResult::group).collect(Collectors.joining(" ", " ", " "));
    }
}
