/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import static io.gossip.persistence.internal.LogLineReader.SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.persistence.FileMemberStore;
import io.gossip.transport.internal.persistence.MemoryImage;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests recovery from a log that is truncated or damaged at each of its bytes. */
class CrashRecoveryTest {
    private static final int BATCHES = 40;

    @TempDir
    Path directory;

    /** The length of the log and its number of records when a batch was acknowledged. */
    private record Acknowledged(long bytes, int records) {}

    private final RandomRecords random = new RandomRecords();
    private final List<MemberRecord> records = new ArrayList<>();
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private byte[] log = {};

    private final Logger logger = Logger.getLogger(FileMemberStore.class.getName());

    @BeforeEach
    void disableLogging() {
        logger.setLevel(Level.OFF); // the expected warnings would flood the output
    }

    @AfterEach
    void restoreLogging() {
        logger.setLevel(null);
    }

    @BeforeEach
    void writeALog() throws IOException {
        Path written = directory.resolve("written");
        FileMemberStore store = new FileMemberStore(written);
        store.open();
        for (int i = 0; i < BATCHES; i++) {
            List<MemberRecord> batch = random.batch();
            store.append(batch);
            records.addAll(batch);
            acknowledged.add(new Acknowledged(Files.size(written.resolve("member.log")), records.size()));
        }
        store.close();
        log = Files.readAllBytes(written.resolve("member.log"));
    }

    @Test
    void truncationAtAnyByteLosesNoAcknowledgedRecord() throws IOException {
        for (int end = firstRecordAt(); end <= log.length; end++) {
            ParsedStateLog parsed = read(Arrays.copyOf(log, end));

            assertThat(allowedAfterCrash(end))
                    .as("truncated at byte " + end)
                    .contains(parsed.image().memory());
            assertThat(parsed.isDamaged()).as("truncated at byte " + end).isFalse();
            boolean betweenLines = log[end - 1] == '\n' || log[end] == '\n';
            assertThat(parsed.truncatedBytes() > 0).isEqualTo(!betweenLines);
        }
    }

    @Test
    @Tag("slow")
    void damageAtAnyByteLeavesOtherLinesReadable() throws IOException {
        for (int at = 0; at < log.length; at++) {
            ParsedStateLog parsed = read(damaged(at));

            assertThat(parsed.image().memory()).as("damaged at byte " + at).isEqualTo(withoutLinesAt(at));
            assertThat(parsed.isDamaged()).as("damaged at byte " + at).isTrue();
        }
    }

    @Test
    void aChangedByteAtTheEndOfTheLogIsNoInterruptedWrite() throws IOException {
        for (int at = log.length - 2; at < log.length; at++) {
            assertThat(read(damaged(at)).isDamaged())
                    .as("damaged at byte " + at)
                    .isTrue();

            byte[] unwritten = Arrays.copyOf(Arrays.copyOf(log, at), log.length);
            assertThat(read(unwritten).isDamaged()).as("zeros from byte " + at).isFalse();
        }
    }

    @Test
    void opensTruncatedLogsButNotDamagedOnes() throws IOException {
        Path crashed = Files.createDirectory(directory.resolve("crashed"));
        for (int i = 0; i < 10; i++) {
            int at = random.between(firstRecordAt() + 1, log.length - 3);
            Files.write(crashed.resolve("member.log"), Arrays.copyOf(log, at));
            Files.write(
                    crashed.resolve("member.log.new"), Arrays.copyOf(log, at / 2)); // also an interrupted compaction
            assertThat(allowedAfterCrash(at)).as("truncated at byte " + at).contains(reopen(crashed));
            assertThat(damagedCopies(crashed)).isEmpty();

            Files.write(crashed.resolve("member.log"), damaged(at));
            long line = 1
                    + IntStream.range(0, at)
                            .filter(before -> log[before] == '\n')
                            .count();
            assertThatThrownBy(() -> reopen(crashed))
                    .as("damaged at byte " + at)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("line " + line + " of member.log");
            assertThat(crashed.resolve("member.log")).hasBinaryContent(damaged(at));
            assertThat(damagedCopies(crashed)).isEmpty();
        }
    }

    @Test
    void opensALogWhoseLastWriteLacksAnyOfItsSectors() throws IOException {
        MemberRecord large = new MemberRecord.KeySet(new MemberMemory.Key("large", "v".repeat(900), Optional.empty()));
        MemberRecord small = new MemberRecord.KeyGone("large");
        byte[] write = RecordLineCodec.write(List.of(small, large, small, large, small));
        int firstSector = log.length / SECTOR_BYTES;
        int sectors = (log.length + write.length - 1) / SECTOR_BYTES - firstSector + 1;
        Path crashed = Files.createDirectory(directory.resolve("crashed"));

        for (int written = 0; written < 1 << sectors; written++) {
            byte[] torn = Arrays.copyOf(log, log.length + write.length);
            for (int at = log.length; at < torn.length; at++) {
                boolean isWritten = (written >> (at / SECTOR_BYTES - firstSector) & 1) == 1;
                torn[at] = isWritten ? write[at - log.length] : 0;
            }
            Files.write(crashed.resolve("member.log"), torn);

            assertThat(reopen(crashed).keys()).containsAll(memory(records).keys());
            for (Path copy : damagedCopies(crashed)) {
                assertThat(copy).hasBinaryContent(torn);
                Files.delete(copy);
            }
        }
    }

    @Test
    void aSingleZeroInsideALineIsNoUnwrittenSector() throws IOException {
        for (int at = SECTOR_BYTES - 1; at < log.length - 2; at += SECTOR_BYTES) {
            byte[] bytes = log.clone();
            bytes[at] = 0;

            assertThat(read(bytes).isDamaged()).as("zero at byte " + at).isEqualTo(log[at - 1] != '\n');
        }
    }

    private static ParsedStateLog read(byte[] bytes) throws IOException {
        return ParsedStateLog.of(new ByteArrayInputStream(bytes));
    }

    private byte[] damaged(int at) {
        byte[] bytes = log.clone();
        bytes[at] ^= 0x15;
        return bytes;
    }

    private static MemberMemory reopen(Path directory) throws IOException {
        FileMemberStore store = new FileMemberStore(directory);
        MemberMemory memory = store.open();
        store.close();
        FileMemberStore again = new FileMemberStore(directory);
        assertThat(again.open()).as("the repaired state").isEqualTo(memory);
        again.close();
        return memory;
    }

    private static List<Path> damagedCopies(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().contains("damaged"))
                    .toList();
        }
    }

    /** Returns the valid states after a crash: all acknowledged batches, plus any prefix of the batch in flight. */
    private List<MemberMemory> allowedAfterCrash(int end) {
        int minRecords = acknowledged.stream()
                .filter(batch -> batch.bytes <= end)
                .mapToInt(Acknowledged::records)
                .max()
                .orElse(0);
        int maxRecords = acknowledged.stream()
                .filter(batch -> batch.bytes >= end)
                .mapToInt(Acknowledged::records)
                .min()
                .orElse(records.size());
        List<MemberMemory> allowed = new ArrayList<>();
        for (int count = minRecords; count <= maxRecords; count++) {
            allowed.add(memory(records.subList(0, count)));
        }
        return allowed;
    }

    private int firstRecordAt() {
        return log.length - RecordLineCodec.write(records).length;
    }

    /**
     * Returns the state without the line that holds a byte. If the byte is its line feed, the next line is lost too.
     */
    private MemberMemory withoutLinesAt(int at) {
        List<MemberRecord> left = new ArrayList<>();
        int begin = firstRecordAt();
        for (MemberRecord record : records) {
            int end = begin + RecordLineCodec.write(List.of(record)).length;
            if (at < begin - 1 || at >= end) {
                left.add(record);
            }
            begin = end;
        }
        return memory(left);
    }

    private static MemberMemory memory(List<MemberRecord> records) {
        MemoryImage image = new MemoryImage();
        records.forEach(image::add);
        return image.memory();
    }
}
