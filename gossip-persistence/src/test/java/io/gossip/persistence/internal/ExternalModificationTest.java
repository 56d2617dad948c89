/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.persistence.FileMemberStore;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Modifies the directory while a member uses it, and checks that later acknowledged writes survive a restart. */
class ExternalModificationTest {
    private static final String NO_FILE_KEYS = "Java has no file keys there";
    private static final String DELETED_OR_REPLACED =
            "DELETE|DELETE_WITH_THE_LOCK|SAVE_WITHOUT_THE_LAST_LINE|RESTORE_A_BACKUP";
    private static final String MISSED_ON_WINDOWS = "DELETE_WITH_THE_DIRECTORY|MOVE_WITH_THE_DIRECTORY|CHANGE_ONE_BYTE";

    @TempDir
    Path parent;

    private Path directory = Path.of("");
    private FileMemberStore store = new FileMemberStore(directory);

    /** The ways in which an operator or a tool can modify the log. */
    enum Modification {
        DELETE,
        DELETE_WITH_THE_LOCK,
        DELETE_WITH_THE_DIRECTORY,
        MOVE,
        MOVE_WITH_THE_DIRECTORY,
        SAVE_WITHOUT_THE_LAST_LINE,
        RESTORE_A_BACKUP,
        EMPTY,
        TRUNCATE,
        APPEND_TEXT,
        CHANGE_ONE_BYTE
    }

    private static void modify(Path directory, Modification modification) throws IOException {
        Path log = log(directory);
        switch (modification) {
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
                Path edited = Files.write(directory.resolve("saved"), lines.subList(0, lines.size() - 1));
                Files.move(edited, log, StandardCopyOption.REPLACE_EXISTING);
            }
            case RESTORE_A_BACKUP -> {
                Path backup = Files.copy(log, directory.resolve("backup"));
                Files.delete(log);
                Files.copy(backup, log);
            }
            case EMPTY -> Files.write(log, new byte[0]);
            case TRUNCATE -> Files.write(log, List.of("gossip-member 1"));
            case APPEND_TEXT -> Files.writeString(log, "note", StandardOpenOption.APPEND);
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

    // The change is undetectable until the file system's clock has advanced.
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

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.MATCH_NONE,
            names = {DELETED_OR_REPLACED, MISSED_ON_WINDOWS})
    void rewritesExternallyModifiedLog(Modification modification) throws IOException {
        assertRewritesAfter(modification);
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.MATCH_ANY, names = DELETED_OR_REPLACED)
    void rewritesDeletedOrReplacedLog(Modification modification) throws IOException {
        assertRewritesAfter(modification);
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.MATCH_ANY, names = MISSED_ON_WINDOWS)
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = NO_FILE_KEYS)
    void rewritesLogThatLostItsDirectoryOrKeptItsSize(Modification modification) throws IOException {
        assertRewritesAfter(modification);
    }

    private void assertRewritesAfter(Modification modification) throws IOException {
        modify(directory, modification);

        store.append(List.of(set("after")));
        store.append(List.of(set("later")));

        assertThat(keysInTheLog()).containsExactly("before", "after", "later");
    }

    @Test
    void emptyAppendAlsoRestoresDeletedLog() throws IOException {
        Files.delete(log(directory));

        store.append(List.of());

        assertThat(keysInTheLog()).containsExactly("before");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = NO_FILE_KEYS)
    void rejectsReplacedDirectory() throws IOException {
        Path own = Files.move(directory, parent.resolve("own"));
        Files.createDirectory(directory); // as after an unmount
        assertThatThrownBy(() -> store.append(List.of(set("elsewhere"))))
                .isInstanceOf(IOException.class)
                .hasMessage("data directory " + directory
                        + " was replaced, or was used by another member, since this member opened it."
                        + " Restore the original directory, or move this one away so that the member recreates it");
        assertThat(directory).isEmptyDirectory();

        Files.delete(directory);
        Files.move(own, directory);
        store.append(List.of(set("back")));

        assertThat(keysInTheLog()).containsExactly("before", "elsewhere", "back");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = NO_FILE_KEYS)
    void locksAgainAfterLockFileWasDeleted() throws Exception {
        Files.delete(directory.resolve("lock"));

        store.append(List.of(set("after")));

        assertThat(StoreOpenerProcess.open(directory)).contains("is in use by another member in another process");
        assertThat(keysInTheLog()).containsExactly("before", "after");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = NO_FILE_KEYS)
    void keepsAnotherMembersLogAfterLockFileWasDeleted() throws Exception {
        Files.delete(directory.resolve("lock"));
        assertThat(StoreOpenerProcess.open(directory)).contains("opened");

        assertThatThrownBy(() -> store.append(List.of(set("after"))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("was used by another member");

        assertThat(keysInTheLog()).containsExactly("before");
    }

    private List<String> keysInTheLog() throws IOException {
        try (InputStream in = Files.newInputStream(log(directory))) {
            ParsedStateLog parsed = ParsedStateLog.of(in);
            assertThat(parsed.isDamaged()).isFalse();
            return parsed.image().memory().keys().stream()
                    .map(MemberMemory.Key::key)
                    .toList();
        }
    }

    private static MemberRecord set(String key) {
        return new MemberRecord.KeySet(new MemberMemory.Key(key, "1", Optional.empty()));
    }
}
