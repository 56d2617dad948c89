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

/** The AOT cache of an unpacked tarball. Each test undoes its changes, because an archive takes seconds to write. */
@Timeout(900)
@EnabledOnOs(OS.LINUX)
class AotCacheIT {
    private static final String LIST_INSTALLATION = "find app -printf '%p %T@\\n' | sort";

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
        String output =
                shell(variables + " JAVA_OPTS='-XX:AOTMode=auto -Xlog:class+load' app/bin/gossip members --help");
        assertThat(output).contains("Usage: gossip members");
        return output.contains("MembersCommand source: shared objects file");
    }

    @BeforeAll
    static void startThreeAtOnce() {
        SourceTree.run(List.of("tar", "-xzf", SourceTree.property("gossip.tarball"), "-C", directory.toString()));
        shell("mv gossip-* app; chmod -R go-w app");
        shell("mkdir -p cache/gossip; touch -d '31 days ago' cache/gossip/gossip-1-1.aot");
        String installation = shell(LIST_INSTALLATION);

        shell(
                "env -u XDG_CACHE_HOME HOME=\"$PWD/app\" CLASSPATH=app/lib/gossip.jar app/bin/gossip-archive --automatic");
        assertThat(shell(LIST_INSTALLATION))
                .as("with the installation as the home")
                .isEqualTo(installation);

        // A terminal that closes, or the command timeout, signals the whole process group.
        assertThat(shell("""
                GOSSIP_DATA_DIR=$PWD/data setsid -w bash -c '
                    for i in 1 2 3; do app/bin/gossip node --version & done
                    wait; trap "" TERM; kill -- -$$'""")).isEqualTo(("gossip " + SourceTree.version() + "\n").repeat(3));

        shell("""
                until [[ $(ls cache/gossip | xargs) =~ ^[^\\ ]+aot\\ [^\\ ]+aot$ && ! -e cache/gossip/gossip-1-1.aot ]]; do
                    ((SECONDS < 800)); sleep 0.2
                done""");

        assertThat(shell(LIST_INSTALLATION)).as("after the background job").isEqualTo(installation);
        assertThat(usesArchive("")).as("the archive in the cache").isTrue();

        // An administrator's archive serves all users, so the one in the cache does not replace it.
        shell("app/bin/gossip-archive; rm -r cache");
    }

    @Test
    void theArchivesBesideTheJarCoverTheCommands() {
        assertThat(usesArchive("")).isTrue();
        assertThat(shell("app/bin/gossip-archive"))
                .isEqualTo(shell("realpath app/lib/gossip-*[0-9].aot"))
                .hasLineCount(1);
        assertThat(directory.resolve("data")).as("the user's data directory").doesNotExist();
    }

    /** The JVM loads every class of its archive. That of a member has about 7,700. */
    @Test
    void aCommandThatAsksAMemberLoadsNoClassesOfOne() {
        String log = "JAVA_OPTS=-Xlog:class+load app/bin/gossip ";

        assertThat(shell(log + "members --help").lines())
                .noneMatch(line -> line.contains("io.netty."))
                .hasSizeLessThan(4_000);
        assertThat(shell(log + "node --help")).containsPattern("io\\.netty\\.\\S+ source: shared objects file");
    }

    @ParameterizedTest
    @CsvSource({
        "chmod g+w app/lib/*.aot, chmod g-w app/lib/*.aot",
        "chmod o+w app/lib/*.aot, chmod o-w app/lib/*.aot",
        "chmod g+w app/lib, chmod g-w app/lib",
        "chmod o+w ., chmod o-w .",
        "chown 12345 app/lib/*.aot, chown 0 app/lib/*.aot",
        "chown 12345 app, chown 0 app",
        "mv app/lib/*.aot .; ln -sr *.aot app/lib, rm app/lib/*.aot; mv *.aot app/lib"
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
        shell("mv app/lib/*.aot .; chmod 555 . app/lib");
        try {
            assertThat(usesArchive(asUser)).isFalse();
            assertThatThrownBy(() -> shell(asUser + "app/bin/gossip-archive"))
                    .hasMessageContainingAll("can hold the AOT cache", "You cannot write to");

            shell("chmod u+w .; mkdir cache; chown $(" + asUser + "id -u) cache");

            assertThat(shell(asUser + "app/bin/gossip-archive")).contains("/cache/gossip/gossip-");
            assertThat(usesArchive(asUser)).isTrue();
        } finally {
            shell("chmod u+w . app/lib; rm -rf cache; mv *.aot app/lib");
        }
    }

    @Test
    void namesWhatPreventsAnArchive() {
        shell("chmod g+w app");
        try {
            assertThatThrownBy(() -> shell("env -u HOME -u XDG_CACHE_HOME app/bin/gossip-archive"))
                    .hasMessageContainingAll(
                            "could change " + shell("realpath app").strip() + ".", "nor HOME");
        } finally {
            shell("chmod g-w app");
        }
    }

    @Test
    void ignoresAndReplacesATruncatedArchive() {
        shell("truncate -s 10000000 app/lib/*.aot");

        assertThat(shell("JAVA_OPTS=-XX:AOTMode=auto app/bin/gossip --version 2>&1"))
                .hasLineCount(1);

        shell("app/bin/gossip-archive");
        assertThat(usesArchive("")).isTrue();
    }

    @Test
    void aTerminatedTrainingRunLeavesNoArchive() {
        shell("""
                mkdir stopped
                app/bin/gossip-archive app/lib/gossip.jar stopped/archive &
                until grep -qs INFO stopped/*/log; do kill -0 $!; sleep 0.05; done
                kill $(</proc/$!/task/$!/children)
                ! wait $!""");

        assertThat(directory.resolve("stopped")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"--version", "--help", "generate-completion"})
    void theCommandsOfAPackagingScriptStartNoJob(String command) {
        String trace = shell("""
                cd "$(mktemp -d -p .)"
                cp -al ../app/bin ../app/lib .
                rm lib/*.aot
                bash -x bin/gossip 2>&1 >/dev/null\s""" + command);

        assertThat(trace).contains("find_archive").doesNotContain("archive_in_background");
    }

    /** The job is replaced by one that reports what it has inherited. */
    @ParameterizedTest
    @CsvSource({"true", "set -f; export SHELLOPTS"})
    void theBackgroundJobHoldsNoPipeOrLockAndDoesNotLookLikeAMember(String shellOptions) {
        String job = shell("""
                cd "$(mktemp -d -p .)"
                cp -al ../app/bin ../app/lib .
                rm lib/*.aot bin/gossip-archive
                mkfifo report
                printf '#!/bin/bash\\n(echo "$@"; ls -l /proc/$$/fd/) >report; exit\\n' >bin/gossip-archive
                chmod +x bin/gossip-archive
                """ + shellOptions + """
                ; bin/gossip node --version 3>&1 10>&1 200>held
                cat report""");

        assertThat(job).contains("--automatic", "/dev/null").doesNotContain("pipe:", "/held", "gossip.jar");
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
    @CsvSource({
        "-XX:+UseG1GC",
        "-XX:+UseZGC",
        "-Xmx40g",
        "-Xshare:off",
        "-Xshare:auto",
        "-Xshare:on",
        "-XX:DumpLoadedClassList=/dev/null",
        "-XX:ObjectAlignmentInBytes=16",
        "--add-opens=java.base/java.lang=ALL-UNNAMED",
        "@options"
    })
    void otherOptionsOfTheJvmAddNothingToTheOutput(String option) {
        assertThat(shell("echo -Xshare:off >options; JAVA_OPTS=" + option + " app/bin/gossip --version 2>&1"))
                .isEqualTo("gossip " + SourceTree.version() + "\n");
    }

    /** A JVM that rejects the cache does not fall back to the archive of the JDK. */
    @Test
    void anOptionThatExcludesTheCacheKeepsTheArchiveOfTheJdk() {
        assertThat(shell("JAVA_OPTS='--add-opens=java.base/java.lang=ALL-UNNAMED -Xlog:class+load' app/bin/gossip -V"))
                .contains("java.lang.Object source: shared objects file");
    }

    /** Such code would crash a processor that lacks an instruction of the one that wrote the cache. */
    @Test
    void holdsNoMachineCode() {
        assertThat(shell("JAVA_OPTS=-Xlog:aot+codecache+init app/bin/gossip --version"))
                .contains("AOT Code Cache is empty");
    }
}
