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
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Detects changes of the external interface, by comparing it with recorded lists. */
@Tag("slow")
class ExternalInterfaceIT {
    private static final Path FILES = SourceTree.path("distribution/src/test/outside");
    private static final Path TODAY = FILES.resolve("today.txt");

    @TempDir
    static Path directory;

    private static SortedSet<String> outside = new TreeSet<>();

    @BeforeAll
    static void look() throws IOException, InterruptedException {
        SourceTree.run(List.of("tar", "-xzf", SourceTree.property("gossip.tarball"), "-C", directory.toString()));
        outside = ExternalInterface.of(directory.resolve("gossip-" + SourceTree.version() + "/bin/gossip"));
    }

    @Test
    void matchesTheRecordedList() throws IOException {
        if (Boolean.getBoolean("gossip.rewrite")) {
            Files.write(TODAY, outside);
        }
        assertThat(outside)
                .as(
                        "What users see has changed. If that is meant, rewrite %s:"
                                + " mvn -Pquick -pl distribution -am verify -Dtest=none -Dit.test=ExternalInterfaceIT -Dgossip.rewrite=true"
                                + " -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false",
                        TODAY)
                .containsExactlyElementsOf(Files.readAllLines(TODAY));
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
}
