/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class FileContentChangeDetectorTest {
    @TempDir
    Path directory = Path.of("unset");

    private Path file = Path.of("unset");
    private long seconds = 1_000_000;

    @BeforeEach
    void writeInitialContent() throws IOException {
        file = directory.resolve("gossip.yaml");
        write(file, "a");
    }

    @Test
    void reportsAnEditOnceAfterItHasSettled() throws IOException {
        FileContentChangeDetector detector = new FileContentChangeDetector(file);
        assertThat(detector.hasChanged()).isFalse();

        write(file, "half");
        assertThat(detector.hasChanged()).isFalse();
        write(file, "whole");
        assertThat(detector.hasChanged()).isFalse();
        assertThat(detector.hasChanged()).isTrue();
        assertThat(detector.hasChanged()).isFalse();
    }

    @Test
    void reportsAnEditAgainAfterRetry() throws IOException {
        FileContentChangeDetector detector = new FileContentChangeDetector(file);
        write(file, "b");
        assertChangedOnce(detector);

        detector.retry();
        assertThat(detector.hasChanged()).isTrue();
        assertThat(detector.hasChanged()).isFalse();
        detector.retry();
        write(file, "half");
        assertChangedOnce(detector);
    }

    @Test
    void detectsAnAtomicReplacement() throws IOException {
        FileContentChangeDetector detector = new FileContentChangeDetector(file);
        Path next = directory.resolve("next");
        write(next, "b");
        Files.setLastModifiedTime(next, Files.getLastModifiedTime(file));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);

        assertChangedOnce(detector);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // symbolic links need a privilege there
    void detectsASwappedSymbolicLink() throws IOException {
        // Kubernetes mounts a ConfigMap like this: gossip.yaml -> ..data/gossip.yaml, and ..data -> a directory that is
        // swapped.
        Path first = Files.createDirectory(directory.resolve("first"));
        Path second = Files.createDirectory(directory.resolve("second"));
        write(first.resolve("gossip.yaml"), "a");
        write(second.resolve("gossip.yaml"), "b");
        Files.setLastModifiedTime(
                second.resolve("gossip.yaml"), Files.getLastModifiedTime(first.resolve("gossip.yaml")));
        Path data = Files.createSymbolicLink(directory.resolve("..data"), first);
        Files.delete(file);
        Files.createSymbolicLink(file, data.resolve("gossip.yaml"));
        FileContentChangeDetector detector = new FileContentChangeDetector(file);

        Path swapped = Files.createSymbolicLink(directory.resolve("..data_tmp"), second);
        Files.move(swapped, data, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);

        assertChangedOnce(detector);
    }

    @Test
    void ignoresARewriteWithTheSameContent() throws IOException {
        FileContentChangeDetector detector = new FileContentChangeDetector(file);
        write(file, "a");

        assertThat(detector.hasChanged()).isFalse();
        assertThat(detector.hasChanged()).isFalse();
    }

    @Test
    void seesAnEditOfTheSameLengthWithinOneTickOfTheClock() throws IOException {
        FileTime now = FileTime.from(Instant.now());
        Files.setLastModifiedTime(file, now);
        FileContentChangeDetector detector = new FileContentChangeDetector(file);
        Files.writeString(file, "b");
        Files.setLastModifiedTime(file, now);

        assertChangedOnce(detector);
    }

    @Test
    void detectsDeletionAndRecreation() throws IOException {
        FileContentChangeDetector detector = new FileContentChangeDetector(file);
        Files.delete(file);
        assertChangedOnce(detector);
        write(file, "a");
        assertChangedOnce(detector);
    }

    @Test
    void seesAnEditThatKeepsAnOldTimeAndTheSize() throws IOException {
        FileTime time = Files.getLastModifiedTime(file);
        FileContentChangeDetector detector = new FileContentChangeDetector(file);
        Files.writeString(file, "b");
        Files.setLastModifiedTime(file, time);

        assertChangedOnce(detector);
    }

    @Test
    void seesAnEditUndoneAfterItWasReadBetweenTwoPolls() throws IOException {
        FileContentChangeDetector detector = new FileContentChangeDetector(file);
        write(file, "b");
        detector.wasRead();
        write(file, "a");

        assertThat(detector.hasChanged()).isTrue();
        detector.wasRead();
        assertThat(detector.hasChanged()).isFalse();
    }

    @Test
    void withoutAFileReportsOnlyARetry() {
        FileContentChangeDetector detector = new FileContentChangeDetector(null);
        assertThat(detector.hasChanged()).isFalse();

        detector.retry();

        assertThat(detector.hasChanged()).isTrue();
        assertThat(detector.hasChanged()).isFalse();
    }

    private void assertChangedOnce(FileContentChangeDetector detector) {
        assertThat(detector.hasChanged()).isFalse();
        assertThat(detector.hasChanged()).isTrue();
        assertThat(detector.hasChanged()).isFalse();
    }

    /** Gives each write its own modification time, however coarse the file system's clock is. */
    private void write(Path target, String text) throws IOException {
        Files.writeString(target, text);
        Files.setLastModifiedTime(target, FileTime.fromMillis(1_000 * ++seconds));
    }
}
