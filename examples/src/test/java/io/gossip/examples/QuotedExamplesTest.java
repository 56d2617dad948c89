/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the documentation quotes the examples exactly, so that its code always compiles. */
class QuotedExamplesTest {
    // Surefire runs a module's tests in the module's own folder.
    private static final Path ROOT = Path.of("..");
    private static final Path SOURCES = Path.of("src", "main", "java", "io", "gossip", "examples");

    // <!-- example:Name -->, then a fenced block of Java.
    private static final Pattern QUOTE =
            Pattern.compile("<!-- example:(?<name>\\w+) -->\\s+```java\\n(?<code>.*?)\\n```", Pattern.DOTALL);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "README.md",
                "docs/getting-started/embedding.md",
                "docs/guides/singletons.md",
                "docs/operations/cluster-formation.md"
            })
    void quotesAnExampleAsItIsCompiled(String page) throws IOException {
        Matcher quote = QUOTE.matcher(Files.readString(ROOT.resolve(page)));

        assertThat(quote.find()).as("%s quotes an example", page).isTrue();
        String source = Files.readString(SOURCES.resolve(quote.group("name") + ".java"));
        assertThat(unindented(source)).contains(unindented(quote.group("code")));
    }

    // Quoted code can be indented differently.
    private static String unindented(String code) {
        return code.lines().map(String::strip).collect(Collectors.joining("\n"));
    }
}
