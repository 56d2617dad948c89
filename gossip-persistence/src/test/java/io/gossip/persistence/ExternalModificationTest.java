/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Somebody touches the directory while a member uses it: what is acknowledged later is there after a restart. */
class ExternalModificationTest {
    @TempDir
    Path parent;

    private Path directory = Path.of("");
    private FileMemberStore store = new FileMemberStore(directory);

    /** What people and their programs do to the log. */
    private enum Act {
        DELETE,
        DELETE_WITH_THE_LOCK,
        DELETE_WITH_THE_DIRECTORY,
        MOVE,
        MOVE_WITH_THE_DIRECTORY,
        SAVE_WITHOUT_THE_LAST_LINE,
        RESTORE_A_BACKUP,
        EMPTY,
        CUT,
        ADD_TO,
        CHANGE_ONE_BYTE
    }

    private static void touch(Path directory, Act act) throws IOException {
        Path log = log(directory);
        switch (act) {
            case DELETE -> Files.delete(log);
            case DELETE_WITH_THE_LOCK -> empty(directory);
            case DELETE_WITH_THE_DIRECTORY -> {
                empty(directory);
                Files.delete(directory);
            }
            case MOVE -> Files.move(log, directory.resolve("old"));
            case MOVE_WITH_THE_DIRECTORY -> Files.move(directory, directory.resolveSibling("old"));
            case SAVE_WITHOUT_THE_LAST_LINE -> {
                List<String> lines = Files.readAllLines(log);
                Path saved = Files.write(directory.resolve("saved"), lines.subList(0, lines.size() - 1));
                Files.move(saved, log, StandardCopyOption.REPLACE_EXISTING);
            }
            case RESTORE_A_BACKUP -> {
                Path backup = Files.copy(log, directory.resolve("backup"));
                Files.delete(log);
                Files.copy(backup, log);
            }
            case EMPTY -> Files.write(log, new byte[0]);
            case CUT -> Files.write(log, List.of("gossip-member 1"));
            case ADD_TO -> Files.writeString(log, "note", StandardOpenOption.APPEND);
            case CHANGE_ONE_BYTE -> changeOneByte(log);
        }
    }

    private static Path log(Path directory) {
        return directory.resolve("member.log");
    }

    private static void empty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
    }

    // Until the file system's clock has moved on, nothing tells the change from what the member wrote.
    private static void changeOneByte(Path log) throws IOException {
        FileTime written = Files.getLastModifiedTime(log);
        while (Files.getLastModifiedTime(log).equals(written)) {
            try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.wrap(new byte[] {'x'}), Files.size(log) - 5);
            }
        }
    }

    @BeforeEach
    void writeBefore() throws IOException {
        directory = parent.resolve("data");
        store = new FileMemberStore(directory);
        store.open();
        store.append(List.of(set("before")));
    }

    @ParameterizedTest
    @EnumSource
    void writesTheLogAnewThatSomebodyTouched(Act act) throws IOException {
        touch(directory, act);

        store.append(List.of(set("after")));
        store.append(List.of(set("later")));

        assertThat(keysInTheLog()).containsExactly("before", "after", "later");
    }

    @Test
    void aWriteThatChangesNothingFindsTheLogGoneAsWell() throws IOException {
        Files.delete(log(directory));

        store.append(List.of());

        assertThat(keysInTheLog()).containsExactly("before");
    }

    @Test
    void refusesADirectoryThatTookThePlaceOfItsOwn() throws IOException {
        Path own = Files.move(directory, parent.resolve("own"));
        Files.createDirectory(directory); // as where a file system was unmounted
        assertThatThrownBy(() -> store.append(List.of(set("elsewhere"))))
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "data directory " + directory + " is another one than this member has used, or another member"
                                + " has used it since: put the former one back, or move this one away to have it written anew");
        assertThat(directory).isEmptyDirectory();

        Files.delete(directory);
        Files.move(own, directory);
        store.append(List.of(set("back")));

        assertThat(keysInTheLog()).containsExactly("before", "elsewhere", "back");
    }

    @Test
    void locksTheDirectoryAnewWhenTheLockFileWasDeleted() throws Exception {
        Files.delete(directory.resolve("lock"));

        store.append(List.of(set("after")));

        assertThat(StoreOpenerProcess.open(directory)).contains("is in use by another member of another process");
        assertThat(keysInTheLog()).containsExactly("before", "after");
    }

    @Test
    void leavesWhatAnotherMemberWroteWhenTheLockFileWasDeleted() throws Exception {
        Files.delete(directory.resolve("lock"));
        assertThat(StoreOpenerProcess.open(directory)).contains("opened");

        assertThatThrownBy(() -> store.append(List.of(set("after"))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("another member has used it since");

        assertThat(keysInTheLog()).containsExactly("before");
    }

    private List<String> keysInTheLog() throws IOException {
        try (InputStream in = Files.newInputStream(log(directory))) {
            ParsedLog reading = ParsedLog.of(in);
            assertThat(reading.isDamaged()).isFalse();
            return reading.image().memory().keys().stream()
                    .map(MemberMemory.Key::key)
                    .toList();
        }
    }

    private static MemberRecord set(String key) {
        return new MemberRecord.KeySet(new MemberMemory.Key(key, "1", Optional.empty()));
    }
}
