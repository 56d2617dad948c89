/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks every Java block of the README and the manual. A block that follows {@code <!-- example:Name -->} must be a
 * quotation from that program in this module. A name with a slash is the path of a file in this module's directory, and
 * may be quoted in XML too. Any other Java block must compile as the body of a method, with the imports and variables of
 * {@link #TEMPLATE}.
 */
class ManualExamplesTest {
    // Surefire runs a module's tests in the module's own folder.
    private static final Path ROOT = Path.of("..");
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"|\\w+|\\S");

    private static final Pattern BLOCK = Pattern.compile(
            "(?:<!-- example:(?<program>\\S+) -->\\s+```\\w+|```java)\\n(?<code>.*?)\\n *```", Pattern.DOTALL);

    private static final String TEMPLATE = """
            import io.gossip.cluster.*;
            import io.gossip.consistent.*;
            import io.gossip.eventbus.*;
            import io.gossip.eventbus.resolver.*;
            import io.gossip.messaging.*;
            import io.gossip.transport.*;
            import io.gossip.web.*;
            import io.micrometer.core.instrument.MeterRegistry;
            import io.vertx.core.*;
            import io.vertx.core.buffer.*;
            import io.vertx.core.http.*;
            import io.vertx.core.json.*;
            import io.vertx.ext.auth.User;
            import io.vertx.ext.bridge.*;
            import io.vertx.ext.healthchecks.*;
            import io.vertx.ext.web.*;
            import io.vertx.ext.web.handler.*;
            import io.vertx.ext.web.handler.sockjs.*;
            import io.vertx.ext.web.healthchecks.*;
            import io.vertx.ext.web.sstore.*;
            import java.time.*;
            import java.util.*;
            import java.util.concurrent.TimeUnit;

            class Example {
                Vertx vertx;
                ClusterView view;
                GossipService service;
                GossipClusterManager manager;
                MeterRegistry registry;
                Router router;

                void run() throws Exception {
            CODE
                }
            }
            """;

    /** A Java block; {@code program} is empty unless it is a quotation. */
    private record Block(String page, String program, String code) {}

    @TempDir
    Path directory;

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
    void allOtherBlocksCompile() throws IOException {
        List<Block> snippets =
                blocks().stream().filter(block -> block.program().isEmpty()).toList();

        assertThat(snippets).isNotEmpty();
        assertThat(compilerOutput(snippets)).isEmpty();
    }

    @Test
    void reportsACallOfAMissingMethodWithItsPage() throws IOException {
        Block wrong = new Block("some-page.md", "", "view.noSuchMethod();");

        assertThat(compilerOutput(List.of(wrong))).contains("some_page_md", "noSuchMethod");
    }

    private String compilerOutput(List<Block> snippets) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Block block : snippets) {
            String name = block.page().replaceAll("\\W", "_") + "_" + sources.size();
            String source = TEMPLATE.replace("Example", name).replace("CODE", block.code());
            sources.add(Files.writeString(directory.resolve(name + ".java"), source));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter output = new StringWriter();
        List<String> options = List.of("-proc:none", "-Xlint:deprecation", "-d", directory.toString());
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            compiler.getTask(output, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
        }
        return output.toString();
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
                    blocks.add(new Block(
                            ROOT.relativize(page).toString(), program == null ? "" : program, block.group("code")));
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
