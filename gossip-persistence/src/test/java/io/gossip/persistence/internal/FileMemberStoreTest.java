/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.persistence.FileMemberStore;
import io.gossip.transport.internal.environment.SystemDisk;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileMemberStoreTest {
    @TempDir
    Path parent;

    private final List<FileMemberStore> stores = new ArrayList<>();

    @AfterEach
    void close() {
        stores.forEach(FileMemberStore::close);
    }

    @Test
    void writesHumanReadableText() throws IOException {
        FileMemberStore store = store();
        assertThat(store.open()).isEqualTo(MemberMemory.NOTHING);
        store.append(List.of(set("color", "red"), new MemberRecord.KeyGone("size")));
        store.close();

        assertThat(Files.readAllLines(log()))
                .containsExactly(
                        "gossip-member 1",
                        "1fa84683 {\"configured\":{}}",
                        "2aa41f4a {\"peers\":[]}",
                        "0c6ba66e {\"set\":\"color\",\"value\":\"red\"}",
                        "0b796844 {\"delete\":\"size\"}");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void createsItsFilesForTheOwnerOnly() throws IOException {
        store().open();

        assertThat(permissions(directory())).isEqualTo("rwx------");
        assertThat(permissions(log())).isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource({"member.log.new, rwx------", "member.log.damaged-1, rwx------", "other, rwxr-xr-x"})
    @DisabledOnOs(OS.WINDOWS)
    void takesExistingFilesFromOtherUsersAndAlsoADirectoryThatItDoesNotShare(String further, String ofDirectory)
            throws IOException {
        FileMemberStore first = store();
        first.open();
        first.append(List.of(set("color", "red")));
        first.close();
        Path file = Files.createFile(directory().resolve(further));
        Files.setPosixFilePermissions(directory(), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(log(), PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(store().open().keys()).hasSize(1);

        assertThat(permissions(log())).isEqualTo("rw-------");
        assertThat(permissions(directory())).isEqualTo(ofDirectory);
        if (!further.endsWith(".new")) { // that one has become the log
            assertThat(permissions(file)).isEqualTo(further.equals("other") ? "rw-r--r--" : "rw-------");
        }
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void compactionBoundsTheLogSize() throws IOException {
        FileMemberStore store = store();
        store.open();
        long maxSize = 0;
        String value = "v".repeat(1_000);
        List<MemberRecord> batch =
                Stream.generate(() -> set("k", value)).limit(500).toList();
        for (int i = 0; i < 20; i++) {
            store.append(batch);
            maxSize = Math.max(maxSize, Files.size(log()));
        }
        store.append(List.of(set("last", "1")));
        store.close();

        assertThat(maxSize)
                .isLessThan(MemberLog.COMPACTION_SLACK_BYTES + 2L * RecordLineCodec.write(batch).length)
                .isGreaterThan(MemberLog.COMPACTION_SLACK_BYTES);
        assertThat(store().open().keys()).extracting(MemberMemory.Key::key).containsExactly("k", "last");
    }

    @Test
    void nextAppendStoresRecordsAfterAnIoError() throws IOException {
        FileMemberStore store = store();
        store.open();
        Thread.currentThread().interrupt(); // closes the channel during the write
        assertThatThrownBy(() -> store.append(List.of(set("k", "v"))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(directory().toString());
        assertThat(Thread.interrupted()).isTrue();

        store.append(List.of());
        store.close();

        assertThat(store().open().keys()).extracting(MemberMemory.Key::key).containsExactly("k");
    }

    @Test
    // An invalid record makes the write fail without an I/O error.
    @SuppressWarnings({"NullAway", "NullOptional"})
    void nextAppendStoresRecordsAfterARuntimeException() throws IOException {
        FileMemberStore store = store();
        store.open();
        MemberRecord broken = new MemberRecord.KeySet(new MemberMemory.Key("broken", "v", null));
        assertThatThrownBy(() -> store.append(List.of(set("k", "v"), broken))).isInstanceOf(NullPointerException.class);

        store.append(List.of(new MemberRecord.KeyGone("broken")));
        store.close();

        assertThat(store().open().keys()).extracting(MemberMemory.Key::key).containsExactly("k");
    }

    @Test
    void rejectsSecondMemberInTheSameProcess() throws IOException {
        FileMemberStore first = store();
        first.open();

        assertThatThrownBy(() -> store().open())
                .isInstanceOf(IOException.class)
                .hasMessage("data directory " + directory() + " is in use by another member in this process. "
                        + "Stop that member, or use a separate directory for each member");

        first.append(List.of(set("k", "v")));
        first.close();
        store().open();
    }

    @Test
    void rejectsOtherProcessEvenAfterALocalAttempt() throws Exception {
        FileMemberStore first = store();
        first.open();
        assertThatThrownBy(() -> store().open()).isInstanceOf(IOException.class);

        assertThat(StoreOpenerProcess.open(directory())).contains("is in use by another member in another process");
        first.close();
        assertThat(StoreOpenerProcess.open(directory())).contains("opened");
    }

    @Test
    void reportsInvalidDirectory() throws IOException {
        assertThatThrownBy(() -> new FileMemberStore(parent.resolve("no/such")).open())
                .hasMessageContaining("its parent does not exist. Create the parent directory first");
        Path file = Files.createFile(parent.resolve("file"));
        assertThatThrownBy(() -> new FileMemberStore(file).open())
                .hasMessageContaining("is a file. Specify a directory");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void reportsReadOnlyDirectory() throws IOException {
        Path locked = Files.createDirectory(
                parent.resolve("locked"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("r-xr-xr-x")));
        assumeThat(Files.isWritable(locked)).as("root may write anywhere").isFalse();

        assertThatThrownBy(() -> new FileMemberStore(locked).open()).hasMessageContaining("is not writable");
    }

    @Test
    void leavesLogOfALaterVersionUnchanged() throws IOException {
        Files.createDirectory(directory());
        Files.writeString(log(), "gossip-member 2\nnews\n");

        assertThatThrownBy(() -> store().open())
                .isInstanceOf(IOException.class)
                .hasMessage("cannot use data directory " + directory() + ": member.log was written by a later version. "
                        + "Run that version again, or use another directory to start without stored state");

        assertThat(Files.readString(log())).isEqualTo("gossip-member 2\nnews\n");
        assertThat(damagedCopies()).isEmpty();
        Files.delete(log());
        store().open(); // the failed attempt released the lock
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void aDamagedLinePreventsTheStartUntilItIsDeleted(String newline) throws IOException {
        FileMemberStore store = store();
        store.open();
        store.append(List.of(set("a", "1"), new MemberRecord.KeyGone("a"), set("b", "2")));
        store.close();
        String damaged = text(log())
                .replace("delete", "delEte")
                .replaceFirst("\n", "\n\n")
                .replace("\n", newline);
        Files.writeString(log(), damaged);

        assertThatThrownBy(() -> store().open())
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(directory().toString(), "line 6 of member.log", "delete that line");
        assertThat(text(log())).isEqualTo(damaged);

        List<String> lines = new ArrayList<>(damaged.lines().toList());
        assertThat(lines.remove(6 - 1)).contains("delEte");
        Files.write(log(), lines);
        assertThat(store().open().keys()).extracting(MemberMemory.Key::key).containsExactly("a", "b");
    }

    @Test
    void anInvalidHeaderPreventsTheStart() throws IOException {
        Files.createDirectory(directory());
        String damaged = "noise\n" + new String(RecordLineCodec.write(List.of(set("k", "v"))), UTF_8);
        Files.writeString(log(), damaged);

        assertThatThrownBy(() -> store().open()).hasMessageContainingAll("line 1 of member.log", "gossip-member 1");
        assertThat(text(log())).isEqualTo(damaged);
    }

    @Test
    void zerosInTheCompactedPartPreventTheStart() throws IOException {
        FileMemberStore store = store();
        store.open();
        store.append(List.of(set("k", "v".repeat(2_000))));
        store.close();
        store.open();
        store.close();
        byte[] bytes = Files.readAllBytes(log());
        Arrays.fill(bytes, 512, 1_024, (byte) 0);
        Files.write(log(), bytes);

        assertThatThrownBy(() -> store().open()).hasMessageContaining("line 2 of member.log");
    }

    @Test
    void aLogWithoutKeysIsCopiedAndReadDespiteDamage() throws IOException {
        Files.createDirectory(directory());
        byte[] line = RecordLineCodec.write(List.of(new MemberRecord.GenerationUsed(7)));
        String damaged = "noise\nffffffff {}\n" + new String(line, UTF_8) + "\u0000".repeat(5_000);
        Files.writeString(log(), damaged);

        MemberLog identity = new MemberLog(SystemDisk.OWNER_ONLY, () -> 0, directory(), false);
        MemberMemory memory = identity.open();
        identity.close();

        assertThat(memory.highestGeneration()).contains(new MemberMemory.Generation(7));
        assertThat(damagedCopies()).containsExactly(damaged);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n\r\n"})
    void readsATornEndThatAnEditorHasSaved(String end) throws IOException {
        FileMemberStore store = store();
        store.open();
        store.append(List.of(set("a", "1")));
        store.close();
        Files.writeString(log(), text(log()) + "0c6ba66e {\"set\":\"col" + end);

        store.open();
        store.append(List.of(set("b", "2")));
        store.close();

        assertThat(store().open().keys()).extracting(MemberMemory.Key::key).containsExactly("a", "b");
    }

    @ParameterizedTest
    @EnumSource
    void readsLogSavedByAnEditor(EditorFormat edited) throws IOException {
        FileMemberStore store = store();
        store.open();
        store.append(List.of(set("a", "1"), set("b", "K\u00f6ln\r\n")));
        store.close();
        String text = text(log());
        Files.write(
                log(),
                switch (edited) {
                    case WITH_CRLF -> text.replace("\n", "\r\n").getBytes(UTF_8);
                    case WITH_CR -> text.replace('\n', '\r').getBytes(UTF_8);
                    case WITH_EMPTY_LINES -> text.replace("\n", "\n\n").getBytes(UTF_8);
                    case WITH_TRAILING_SPACES -> text.replace("\n", "  \n").getBytes(UTF_8);
                    case WITHOUT_LAST_LINE_FEED -> text.strip().getBytes(UTF_8);
                    case WITH_BYTE_ORDER_MARK -> ("\ufeff" + text).getBytes(UTF_8);
                    case IN_UTF_16 -> text.getBytes(UTF_16);
                    case IN_UTF_16_OF_WINDOWS -> ("\ufeff" + text).getBytes(UTF_16LE);
                });

        assertThat(store().open().keys())
                .extracting(key -> key.key() + "=" + key.value())
                .containsExactly("a=1", "b=K\u00f6ln\r\n");
        assertThat(damagedCopies()).isEmpty();
    }

    enum EditorFormat {
        WITH_CRLF,
        WITH_CR,
        WITH_EMPTY_LINES,
        WITH_TRAILING_SPACES,
        WITHOUT_LAST_LINE_FEED,
        WITH_BYTE_ORDER_MARK,
        IN_UTF_16,
        IN_UTF_16_OF_WINDOWS
    }

    /** Reads a log that 0.1.0 wrote. Any change to this format needs a new format number. */
    @Test
    void readsAndWritesTheFirstFormat() throws IOException {
        String written = """
                gossip-member 1
                201e37b6 {"node":"a","cluster":"default-cluster"}
                9f4fa62c {"generation":"1763729462123"}
                0c6ba66e {"set":"color","value":"red"}
                2ae2518d {"set":"K\u00f6ln","value":"tab\\there \\"q\\"","collected_since":"1970-01-01T00:00:00Z"}
                39f8bcbd {"configured":{"color":"blue"}}
                83f0512e {"peers":[{"address":"127.0.0.1:2","node":"b","last_seen":"1970-01-01T00:00:00Z"}]}
                """;
        Files.createDirectory(directory());
        Files.writeString(log(), written);

        FileMemberStore store = store();
        assertThat(store.open())
                .isEqualTo(new MemberMemory(
                        Optional.of(new MemberMemory.Owner("default-cluster", "a")),
                        Optional.of(new MemberMemory.Generation(1_763_729_462_123L)),
                        List.of(
                                new MemberMemory.Key("color", "red", Optional.empty()),
                                new MemberMemory.Key("K\u00f6ln", "tab\there \"q\"", Optional.of(Instant.EPOCH))),
                        Map.of("color", "blue"),
                        List.of(new MemberMemory.Peer("b", GossipAddress.parse("127.0.0.1:2"), Instant.EPOCH))));
        store.close();
        assertThat(text(log())).isEqualTo(written);
    }

    /** The file is what {@code gossip node --data-dir} of 0.10.0 left when it was killed. Never change it. */
    @Test
    void readsTheLogOfAReleasedProgram() throws IOException {
        Files.createDirectory(directory());
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/released/0.10.0/member.log"))) {
            Files.copy(in, log());
        }
        String service = "{\"type\":\"api_gateway\",\"sharded\":false,\"shard\":0,\"host\":\"127.0.0.1:10000\"}";

        assertThat(store().open())
                .isEqualTo(new MemberMemory(
                        Optional.of(new MemberMemory.Owner("shop", "shop-0")),
                        Optional.of(new MemberMemory.Generation(1_799_543_785_110L)),
                        List.of(
                                new MemberMemory.Key("zone", "a", Optional.empty()),
                                new MemberMemory.Key("service", service, Optional.empty()),
                                new MemberMemory.Key("text", "drei \u00fc\u20ac", Optional.empty()),
                                new MemberMemory.Key(
                                        "expires", "later", Optional.of(Instant.parse("2027-01-10T01:16:34.497Z")))),
                        Map.of("zone", "a", "service", service, "gossip:service-host", "127.0.0.1:10000"),
                        List.of(new MemberMemory.Peer(
                                "shop-1",
                                GossipAddress.parse("127.0.0.1:10001"),
                                Instant.parse("2027-01-10T01:16:27.139Z")))));
    }

    @Test
    void persistsVeryLongConfiguredKey() throws IOException {
        Map<String, String> configured = Map.of("k".repeat(65_000), "v");
        FileMemberStore store = store();
        store.open();
        store.append(List.of(new MemberRecord.Configured(configured)));
        store.close();

        assertThat(store().open().configured()).isEqualTo(configured);
    }

    @Test
    void onlyKeysRecordDeletesAllOtherKeys() throws IOException {
        FileMemberStore store = store();
        store.open();
        store.append(List.of(set("a", "1"), set("b", "2"), set("c", "3")));
        store.append(List.of(set("d", "4"), set("a", "5"), new MemberRecord.OnlyKeys(Set.of("a", "d"))));
        store.append(List.of(set("b", "6")));
        store.close();

        assertThat(store().open().keys())
                .extracting(key -> key.key() + "=" + key.value())
                .containsExactly("d=4", "a=5", "b=6");
        assertThat(text(log())).doesNotContain("only");
    }

    @Test
    void warnsOfMissingOrTruncatedLog() throws IOException {
        List<String> warnings = new ArrayList<>();
        Handler listener = new Handler() {
            @Override
            public void publish(LogRecord logged) {
                warnings.add(logged.getLevel() + " " + logged.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger logger = Logger.getLogger(FileMemberStore.class.getName());
        logger.addHandler(listener);
        try {
            FileMemberStore store = store();
            store.open();
            store.append(List.of(set("a", "1"), set("b", "2")));
            store.close();
            assertThat(warnings).isEmpty();

            byte[] whole = Files.readAllBytes(log());
            Files.write(log(), Arrays.copyOf(whole, whole.length - 4));
            store = store();
            assertThat(store.open().keys()).hasSize(1);
            store.close();
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .startsWith("WARNING")
                    .contains("the file was truncated");

            warnings.clear();
            Files.delete(log());
            store = store();
            assertThat(store.open().keys()).isEmpty();
            store.close();
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .startsWith("WARNING")
                    .contains("member.log is missing");
        } finally {
            logger.removeHandler(listener);
        }
    }

    private List<String> damagedCopies() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            return files.filter(file -> file.getFileName().toString().startsWith("member.log.damaged-"))
                    .map(FileMemberStoreTest::text)
                    .toList();
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private FileMemberStore store() {
        FileMemberStore store = new FileMemberStore(directory());
        stores.add(store);
        return store;
    }

    private Path directory() {
        return parent.resolve("data");
    }

    private Path log() {
        return directory().resolve("member.log");
    }

    private static MemberRecord set(String key, String value) {
        return new MemberRecord.KeySet(new MemberMemory.Key(key, value, Optional.empty()));
    }
}
