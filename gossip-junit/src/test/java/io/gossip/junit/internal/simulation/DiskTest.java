/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.junit.Fault;
import io.gossip.transport.internal.environment.Disk;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class DiskTest {
    private static final Path DIRECTORY = Path.of("/var/data");
    private static final String LOG = "/var/data/log";
    private static final Duration SECOND = Duration.ofSeconds(1);

    private interface Work {
        void run(Disk disk) throws IOException;
    }

    @Test
    void aKillKeepsUnflushedWritesUntilThePowerFails() {
        assertThat(outcomes(20, (simulation, host) -> {
                    Member member = start(simulation, host);
                    simulation.await(run(member, disk -> append(disk, "new")));
                    member.kill();
                    assertThat(text(host)).isEqualTo("oldnew");
                    host.powerOff();
                }))
                .contains("old")
                .allMatch(text -> text.startsWith("old"));
    }

    @Test
    void aPowerCutDropsTearsAndReordersOnlyUnflushedWrites() {
        String tail = "x".repeat(2_000);
        assertThat(outcomes(40, (simulation, host) -> {
                    simulation.await(run(start(simulation, host), disk -> {
                        append(disk, "flushed").force();
                        append(disk, tail);
                    }));
                    host.powerOff();
                }))
                .allMatch(text -> text.startsWith("oldflushed"))
                .contains("oldflushed", "oldflushed" + tail)
                .anyMatch(text -> text.matches("oldflushedx{1,1999}"))
                .anyMatch(text -> text.contains("\0x"));
    }

    @Test
    void aRenameIsDurableOnlyWhenItsDirectoryIsFlushed() {
        assertThat(outcomesOfRename(disk -> {})).containsExactly("new", "old");
        assertThat(outcomesOfRename(disk -> disk.forceDirectory(DIRECTORY))).containsExactly("new");
    }

    private static Set<String> outcomesOfRename(Work afterwards) {
        return outcomes(15, (simulation, host) -> {
            simulation.await(run(start(simulation, host), disk -> {
                Disk.File file = disk.open(DIRECTORY.resolve("next"), Disk.Mode.CREATE);
                file.write(UTF_8.encode("new"), 0);
                file.force();
                disk.rename(DIRECTORY.resolve("next"), Path.of(LOG));
                afterwards.run(disk);
            }));
            host.powerOff();
        });
    }

    @Test
    void aCrashFallsBetweenTheOperationsOfOneTaskWhoseResultWaitsForThem() {
        assertThat(outcomes(1, (simulation, host) -> {
                    Member member = start(simulation, host);
                    host.disk().slow(SECOND);
                    Future<?> result = run(member, disk -> {
                        append(disk, "1").force();
                        append(disk, "2").force();
                        append(disk, "3").force();
                    });
                    simulation.sleep(Duration.ofMillis(1_500));
                    assertThat(result.isComplete()).isFalse();
                    member.kill();
                }))
                .containsExactly("old12");
    }

    @Test
    void theDataOfAFailedFlushIsReadableButNoLaterFlushStoresIt() {
        assertThat(outcomes(1, (simulation, host) -> {
                    Member member = start(simulation, host);
                    Fault fault = host.disk().fail();
                    simulation.await(run(
                            member,
                            disk -> assertThatThrownBy(append(disk, "new")::force)
                                    .isInstanceOf(IOException.class)));
                    fault.end();
                    simulation.await(run(member, disk -> append(disk, "").force()));
                    assertThat(text(host)).isEqualTo("oldnew");
                    host.powerOff();
                }))
                .containsExactly("old\0\0\0");
    }

    @Test
    void aFullDiskCutsAWriteShort() {
        assertThat(outcomes(1, (simulation, host) -> {
                    host.disk().fill();
                    simulation.await(run(
                            start(simulation, host),
                            disk -> assertThatThrownBy(() -> append(disk, "1234"))
                                    .isInstanceOf(IOException.class)));
                }))
                .containsExactly("old12");
    }

    @Test
    void aSnapshotIncludesARenameThatIsUnderWay() {
        outcomes(1, (simulation, host) -> {
            Member member = start(simulation, host);
            host.disk().slow(SECOND);
            run(member, disk -> {
                disk.open(DIRECTORY.resolve("next"), Disk.Mode.CREATE).force();
                disk.rename(DIRECTORY.resolve("next"), Path.of(LOG));
            });
            simulation.sleep(Duration.ofMillis(500));

            assertThat(host.disk().files()).contains("/var/data/next");
            assertThat(host.disk().snapshot()).containsOnlyKeys(LOG);
        });
    }

    @Test
    void aLockEndsWithItsProcess() {
        outcomes(1, (simulation, host) -> {
            Path lock = DIRECTORY.resolve("lock");
            Member first = start(simulation, host);
            Member second = start(simulation, host);
            simulation.await(run(first, disk -> assertThat(disk.tryLock(lock)).isNotNull()));
            simulation.await(run(second, disk -> assertThat(disk.tryLock(lock)).isNull()));
            first.kill();
            simulation.await(run(second, disk -> assertThat(disk.tryLock(lock)).isNotNull()));
        });
    }

    @Test
    void aDiskCanBeMovedCopiedCorruptedAndWiped() {
        assertThat(outcomes(1, (simulation, host) -> {
                    Host other = simulation.addHost("other");
                    host.disk().moveTo(other);
                    assertThat(host.disk().files()).isEmpty();
                    other.disk().copyTo(host);
                    other.disk().corrupt();
                    other.powerOff();
                    assertThat(text(other)).hasSize(3).isNotEqualTo("old");
                    other.disk().wipe();
                    assertThat(other.disk().files()).isEmpty();
                }))
                .containsExactly("old");
    }

    @Test
    void anEventLoopCannotUseTheDisk() {
        assertThatThrownBy(() -> outcomes(
                        1,
                        (simulation, host) -> simulation.await(start(simulation, host)
                                .call(vertx -> Future.succeededFuture(
                                        Environment.of(vertx).disk().isWritable(DIRECTORY))))))
                .hasMessageContaining("only a worker");
    }

    /** Runs a scenario on several hosts whose log is "old", and returns what becomes of it. */
    private static Set<String> outcomes(int hosts, BiConsumer<Simulation, Host> scenario) {
        return Simulation.call(1, simulation -> {
            Set<String> texts = new TreeSet<>();
            for (int i = 0; i < hosts; i++) {
                Host host = simulation.addHost("host-" + i);
                host.disk().write(LOG, "old".getBytes(UTF_8));
                scenario.accept(simulation, host);
                texts.add(text(host));
            }
            return texts;
        });
    }

    private static Member start(Simulation simulation, Host host) {
        Member member = host.startVertx();
        simulation.await(member.ready());
        return member;
    }

    private static Future<?> run(Member member, Work work) {
        return member.call(vertx -> Workers.IO.call(vertx, () -> {
            work.run(Environment.of(vertx).disk());
            return true;
        }));
    }

    private static Disk.File append(Disk disk, String text) throws IOException {
        Disk.File file = disk.open(Path.of(LOG), Disk.Mode.WRITE);
        file.write(UTF_8.encode(text), file.size());
        return file;
    }

    private static String text(Host host) {
        return new String(host.disk().read(LOG), UTF_8);
    }
}
