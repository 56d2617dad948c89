/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Detects changes of the external interface, by comparing it with recorded lists. */
class ExternalInterfaceIT {
    private static final Path FILES = SourceTree.path("distribution/src/test/outside");
    private static final Path TODAY = FILES.resolve("today.txt");
    private static final Pattern METER_NAME = Pattern.compile("\"(gossip(?:\\.[a-z0-9]+)+)\"");

    @TempDir
    static Path directory;

    private static SortedSet<String> outside = new TreeSet<>();

    @BeforeAll
    static void look() throws IOException, InterruptedException {
        SourceTree.run(List.of("tar", "-xzf", SourceTree.property("gossip.tarball"), "-C", directory.toString()));
        SourceTree.run(List.of(directory + "/gossip-" + SourceTree.version() + "/bin/gossip-archive"));
        outside = ExternalInterface.of(
                directory.resolve("gossip-" + SourceTree.version() + "/bin/gossip"), directory.resolve("data"));
    }

    @Test
    void matchesTheRecordedList() throws IOException {
        if (Boolean.getBoolean("gossip.rewrite")) {
            Files.write(TODAY, outside);
        }
        assertThat(outside)
                .as(
                        "What users see has changed. If that is meant, rewrite %s:"
                                + " mvn -pl distribution -am verify -Dtest=none -Dit.test=ExternalInterfaceIT -Dgossip.rewrite=true"
                                + " -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false",
                        TODAY)
                .containsExactlyElementsOf(Files.readAllLines(TODAY));
    }

    /** A meter that is registered only under some condition would otherwise stay out of the list unnoticed. */
    @Test
    void listsEveryMeterThatTheSourcesName() throws IOException {
        assertThat(meterNamesInSources())
                .contains("gossip.rounds", "gossip.manager.up", "gossip.proxy.frames")
                .allSatisfy(name -> {
                    Pattern line = Pattern.compile(
                            "meter " + name.replace('.', '_') + "(_bytes|_seconds)?(_total|_count)?\\{.*");
                    assertThat(outside.stream().anyMatch(line.asMatchPredicate()))
                            .withFailMessage("Nothing registered %s. Use its feature in Application.", name)
                            .isTrue();
                });
    }

    /** The exceptions are corrections of wrong results, each with its reason in the line above it. */
    @Test
    void keepsEverythingFromTheReleases() throws IOException {
        Set<String> corrections = Files.readAllLines(FILES.resolve("corrections.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.toSet());
        SortedSet<String> released = new TreeSet<>();
        try (DirectoryStream<Path> releases = Files.newDirectoryStream(FILES, "[0-9]*.txt")) {
            for (Path release : releases) {
                released.addAll(Files.readAllLines(release));
            }
        }
        assertThat(released).containsAll(corrections);
        released.removeAll(corrections);

        assertThat(outside).containsAll(released);
    }

    private static SortedSet<String> meterNamesInSources() throws IOException {
        SortedSet<String> names = new TreeSet<>();
        try (DirectoryStream<Path> modules = Files.newDirectoryStream(SourceTree.path("."), "gossip-*")) {
            for (Path module : modules) {
                Path sources = module.resolve("src/main/java");
                if (Files.isDirectory(sources)) {
                    try (Stream<Path> files = Files.walk(sources)) {
                        files.filter(file -> file.toString().endsWith(".java"))
                                .map(SourceTree::read)
                                .filter(text -> text.contains("import io.micrometer.") || text.contains(".metrics;"))
                                .flatMap(text -> METER_NAME.matcher(text).results())
                                .forEach(name -> names.add(name.group(1)));
                    }
                }
            }
        }
        return names;
    }
}
