/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The class archive of an unpacked tarball. Each test undoes its changes, because an archive takes seconds to write. */
@Timeout(900)
@EnabledOnOs(OS.LINUX)
class ClassArchiveIT {
    @TempDir
    static Path directory;

    private static String shell(String script) {
        return SourceTree.run(List.of(
                "env",
                "-C",
                directory.toString(),
                "-u",
                "JAVA_OPTS",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_CACHE_HOME=" + directory.resolve("cache"),
                "bash",
                "-ec",
                "umask 022; " + script));
    }

    private static boolean usesArchive(String variables) {
        String output = shell(variables + " JAVA_OPTS='-Xshare:auto -Xlog:class+load' app/bin/gossip members --help");
        assertThat(output).contains("Usage: gossip members");
        return output.contains("MembersCommand source: shared objects file");
    }

    @BeforeAll
    static void startThreeAtOnce() {
        SourceTree.run(List.of("tar", "-xzf", SourceTree.property("gossip.tarball"), "-C", directory.toString()));
        shell("mv gossip-* app; chmod -R go-w app");

        assertThat(shell("for i in 1 2 3; do GOSSIP_DATA_DIR=$PWD/data app/bin/gossip --version & done; wait"))
                .isEqualTo(("gossip " + SourceTree.version() + "\n").repeat(3));

        shell("until [[ -f $(echo app/lib/gossip-*) ]]; do ((SECONDS < 800)); sleep 0.2; done");
    }

    @Test
    void theFirstStartsLeaveOneArchiveThatCoversTheCommands() {
        assertThat(usesArchive("")).isTrue();
        assertThat(shell("app/bin/gossip-archive"))
                .isEqualTo(shell("realpath app/lib/gossip-*"))
                .hasLineCount(1);
        assertThat(directory.resolve("data")).as("the user's data directory").doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "chmod g+w app/lib/*.jsa, chmod g-w app/lib/*.jsa",
        "chmod o+w app/lib/*.jsa, chmod o-w app/lib/*.jsa",
        "chmod g+w app/lib, chmod g-w app/lib",
        "chmod o+w ., chmod o-w .",
        "chown 12345 app/lib/*.jsa, chown 0 app/lib/*.jsa",
        "chown 12345 app, chown 0 app",
        "mv app/lib/*.jsa .; ln -sr *.jsa app/lib, rm app/lib/*.jsa; mv *.jsa app/lib"
    })
    void ignoresAnArchiveThatAnotherUserCouldWrite(String change, String undo) {
        assumeTrue(!change.startsWith("chown") || shell("id -u").equals("0\n"), "only root can give a file away");
        shell(change);
        try {
            assertThat(usesArchive("")).isFalse();
        } finally {
            shell(undo);
        }
    }

    @Test
    void aReadOnlyInstallationRunsWithoutACacheAndOtherwiseKeepsItsArchiveThere() {
        String asUser = shell("id -u").equals("0\n") ? "setpriv --reuid=12345 --regid=12345 --clear-groups env " : "";
        shell("mv app/lib/*.jsa .; chmod 555 . app/lib");
        try {
            assertThat(usesArchive(asUser)).isFalse();
            assertThatThrownBy(() -> shell(asUser + "app/bin/gossip-archive"))
                    .hasMessageContaining("can hold the class archive");

            shell("chmod u+w .; mkdir cache; chown $(" + asUser + "id -u) cache");

            assertThat(shell(asUser + "app/bin/gossip-archive")).contains("/cache/gossip/gossip-");
            assertThat(usesArchive(asUser)).isTrue();
        } finally {
            shell("chmod u+w . app/lib; rm -rf cache; mv *.jsa app/lib");
        }
    }

    /** The JVM itself compares only the size and the time. The changed byte is the creator's version in the last entry of the index. */
    @Test
    void ignoresTheArchiveOfAnotherJarWithTheSameSizeAndTime() {
        shell("""
                jar=app/lib/gossip.jar
                cp -p $jar original
                entry=$(LC_ALL=C grep -aob $'PK\\1\\2' $jar | tail -1 | cut -d: -f1)
                printf '?' | dd of=$jar bs=1 seek=$((entry + 4)) conv=notrunc
                touch -r original $jar""");
        try {
            assertThat(usesArchive("")).isFalse();
        } finally {
            shell("mv original app/lib/gossip.jar");
        }
    }

    @Test
    void runsWithoutTheArchiveIfTheJdkIsUnknown() {
        shell("""
                mkdir -p wrapper/bin
                printf '#!/bin/sh\\nexec "%s/bin/java" "$@"\\n' "$JAVA_HOME" >wrapper/bin/java
                chmod +x wrapper/bin/java""");

        assertThat(usesArchive("JAVA_HOME=$PWD/wrapper")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"-XX:+UseG1GC", "-Xmx40g", "-Xshare:off", "-XX:ObjectAlignmentInBytes=16"})
    void otherOptionsOfTheJvmAddNothingToTheOutput(String option) {
        assertThat(shell("JAVA_OPTS=" + option + " app/bin/gossip --version"))
                .isEqualTo("gossip " + SourceTree.version() + "\n");
    }
}
