/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import static io.gossip.consistent.internal.storage.JournalRig.SELF;
import static io.gossip.consistent.internal.storage.JournalRig.counter;
import static io.gossip.consistent.internal.storage.JournalRig.entry;
import static io.gossip.consistent.internal.storage.JournalRig.group;
import static io.gossip.consistent.internal.storage.JournalRig.set;
import static io.gossip.consistent.internal.storage.JournalRig.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.microraft.ReplicaStore;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.testkit.RandomSeed;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Interrupts a random life of a journal before each of its file operations. */
class CrashTest {
    private final long seed = RandomSeed.get();

    /** Every change raises the counter or the term, so a stored state is good if it is no older than the last acknowledged one. */
    private static final class Life {
        final JournalRig rig;
        final Random random;
        final Map<String, Long> formerGroups = new TreeMap<>();
        ReplicaStore store = ReplicaStore.NONE;
        String group = "";
        long value;
        long index;
        long committed;
        int term;
        long acknowledgedValue;
        int acknowledgedTerm;

        Life(CrashingDisk disk, long seed) throws IOException {
            rig = new JournalRig(disk);
            random = new Random(seed);
        }

        void run(int changes) {
            beginGroup();
            for (int i = 0; i < changes; i++) {
                change();
                long promisedValue = value;
                int promisedTerm = term;
                rig.journal.afterAll(() -> {
                    acknowledgedValue = promisedValue;
                    acknowledgedTerm = promisedTerm;
                });
                for (int steps = random.nextInt(12); steps > 0; steps--) {
                    Runnable task = List.of(rig.loop, rig.loop, rig.writer, rig.writer, rig.checkpointer)
                            .get(random.nextInt(5))
                            .poll();
                    if (task != null) {
                        task.run();
                    }
                }
            }
            rig.close();
        }

        void change() {
            switch (random.nextInt(16)) {
                case 0 -> beginGroup();
                case 1 -> {
                    index += 5;
                    committed = index;
                    store.installed(snapshot(term, index, set(++value)));
                }
                case 2, 3 -> {
                    store.termChanged(++term, SELF);
                    index = committed;
                    append();
                }
                case 4, 5, 6, 7 -> {
                    committed = index;
                    SnapshotEntry taken = snapshot(term, index, set(value));
                    store.compacted(committed - 1, taken, List.of(append()), 0);
                }
                default -> append();
            }
        }

        void beginGroup() {
            if (value > 0) {
                formerGroups.put(group, value);
            }
            group = "g" + value;
            rig.journal.retire();
            store = rig.begin(group);
            store.termChanged(++term, SELF);
            index = 0;
            committed = 0;
            append();
        }

        LogEntry append() {
            List<StateMachineSnapshotEntry> items = new ArrayList<>(set(++value));
            items.add(new StateMachineSnapshotEntry.MapEntry("map", "key", "x".repeat(random.nextInt(900)), 0));
            LogEntry appended = entry(term, ++index, items);
            store.appended(appended, 0);
            return appended;
        }

        /** {@return the counter after a restart} */
        long check(CrashingDisk disk) throws IOException {
            JournalRig restarted = new JournalRig(disk);
            assertThat(restarted.opened.damage()).isNull();
            if (acknowledgedValue == 0 && restarted.journal.group() == null) {
                return 0;
            }
            StoredReplica replica = restarted.replica();
            long found = counter(replica.export());
            assertThat(found).isBetween(Math.max(1, acknowledgedValue), value);
            assertThat(replica.term().term()).isBetween(acknowledgedTerm, term);
            assertThat(replica.term().vote()).isEqualTo(SELF);
            assertThat(restarted.journal.group())
                    .isEqualTo(group(replica.initial().group()));
            for (Map.Entry<String, Long> former : formerGroups.entrySet()) {
                if (former.getValue() < found) {
                    Backup kept = Backup.read(disk, Path.of("raft.log.retired-" + former.getKey() + "-1"));
                    assertThat(counter(kept.state())).isEqualTo(former.getValue());
                }
            }
            return found;
        }
    }

    @Test
    void aPowerCutBeforeAnyOperationLosesNothingAcknowledgedEvenIfRecoveryIsCutToo() throws IOException {
        Random cuts = new Random(seed);
        long checkpoints = 0;
        for (int run = 0; run < 12; run++) {
            CrashingDisk disk = new CrashingDisk();
            Life life = new Life(disk, cuts.nextLong());
            disk.hook = operation -> {
                CrashingDisk recovering = disk.afterPowerCut(cuts);
                recovering.hook = step -> {
                    if (!step.equals("read")) {
                        life.check(recovering.afterPowerCut(cuts));
                    }
                };
                life.check(recovering);
            };
            life.run(30);

            if (life.rig.journal.failure() != null) {
                throw life.rig.journal.failure();
            }
            assertThat(life.acknowledgedValue).isEqualTo(life.value);
            assertThat(disk.openFiles).isZero();
            checkpoints += life.rig.journal.stats().checkpoints();
        }
        assertThat(checkpoints).isPositive();
    }

    @Test
    void whatARestartFindsAfterAnyFailedOperationSurvivesAPowerCut() throws IOException {
        Random cuts = new Random(seed);
        for (int run = 0; run < 6; run++) {
            long lifeSeed = cuts.nextLong();
            int operation = 0;
            while (failsAt(operation, lifeSeed, cuts)) {
                operation++;
            }
            assertThat(operation).isGreaterThan(10);
        }
    }

    @Test
    void aJournalIsReopenedAfterAnyFailureAndAPowerCutMeanwhileLosesNothing() throws IOException {
        Random cuts = new Random(seed);
        for (int run = 0; run < 40; run++) {
            CrashingDisk disk = new CrashingDisk();
            Life life = new Life(disk, cuts.nextLong());
            int[] untilFailure = {cuts.nextInt(40)};
            disk.hook = name -> failAtZero(untilFailure);
            life.run(30);
            if (life.rig.journal.failure() == null) {
                continue;
            }

            // Each attempt gets one operation further.
            CompletableFuture<Journal.Opened> reopened;
            int attempts = 0;
            List<CrashingDisk> afterCuts = new ArrayList<>();
            do {
                assertThat(disk.openFiles).isZero();
                assertThat(attempts).isLessThan(1_000);
                untilFailure[0] = attempts++;
                disk.hook = name -> {
                    if (untilFailure[0] == 0 && !name.equals("read")) {
                        afterCuts.add(disk.afterPowerCut(cuts));
                    }
                    failAtZero(untilFailure);
                };
                reopened = life.rig.reopen();
            } while (reopened.isCompletedExceptionally());
            disk.hook = name -> {};
            afterCuts.add(disk.afterPowerCut(cuts));

            assertThat(disk.list(JournalRig.DIRECTORY)).allMatch(name -> name.matches("raft\\.log(\\.retired-.*)?"));
            StoredReplica replica = reopened.join().replica();
            long found = replica == null ? 0 : counter(replica.export());
            assertThat(life.check(afterCuts.get(afterCuts.size() - 1))).isEqualTo(found);
            for (CrashingDisk cut : afterCuts) {
                life.check(cut);
            }
            life.rig.close();
            assertThat(disk.openFiles).isZero();
        }
    }

    @Test
    void aPowerCutWhileAStartFinishesAReplacementKeepsTheRetiredLog() throws IOException {
        CrashingDisk disk = new CrashingDisk();
        Life life = new Life(disk, seed);
        life.beginGroup();
        life.rig.settle();
        disk.hook = name -> {
            if (disk.list(JournalRig.DIRECTORY).contains("raft.log.retired-g0-1")) {
                throw new IOException("Input/output error");
            }
        };
        life.beginGroup();
        life.rig.close();
        assertThat(disk.list(JournalRig.DIRECTORY)).containsExactly("raft.log.next", "raft.log.retired-g0-1");

        Random cuts = new Random(seed);
        disk.hook = name -> {
            for (int cut = 0; cut < 10 && !name.equals("read"); cut++) {
                life.check(disk.afterPowerCut(cuts));
            }
        };
        assertThat(life.check(disk)).isEqualTo(2);
    }

    private static void failAtZero(int[] countdown) throws IOException {
        if (countdown[0]-- == 0) {
            throw new IOException("No space left on device");
        }
    }

    private static boolean failsAt(int operation, long lifeSeed, Random cuts) throws IOException {
        CrashingDisk disk = new CrashingDisk();
        Life life = new Life(disk, lifeSeed);
        int[] count = {0};
        disk.hook = name -> {
            if (count[0]++ == operation) {
                throw new IOException("No space left on device");
            }
        };
        List<IOException> failures = new ArrayList<>();
        life.rig.journal.onFailure(failures::add);
        life.run(30);
        if (count[0] <= operation) {
            return false;
        }
        assertThat(failures).hasSize(1);
        assertThat(failures.get(0)).hasMessageContainingAll("raft.log", "No space left");
        assertThat(disk.openFiles).isZero();
        life.check(disk.afterPowerCut(cuts));
        long found = life.check(disk);
        assertThat(life.check(disk.afterPowerCut(cuts))).isEqualTo(found);
        return true;
    }
}
