/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class ProcessesTest {
    private static final List<String> SLEEP = List.of("sleep", "600");

    @Test
    void aClusterKillsAllMembersEvenIfTheWaitForOneFails(@TempDir Path logs) {
        Cluster<MemberJvm> cluster = new Cluster<>("test", logs);
        cluster.add("first", log -> new MemberJvm("first", SLEEP, log, Programs.SHORT) {
            @Override
            public void kill() {
                throw new AssertionError("interrupted");
            }
        });
        cluster.add("second", ProcessesTest::sleeper);

        assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class);
        cluster.all().forEach(ChildProcess::awaitEnd);
    }

    @Test
    void aRestartedMemberKeepsTheLogOfItsPredecessor(@TempDir Path logs) {
        try (Cluster<MemberJvm> cluster = new Cluster<>("test", logs)) {
            MemberJvm first = cluster.add("member", ProcessesTest::sleeper);
            MemberJvm second = cluster.add("member", ProcessesTest::sleeper);

            assertThat(second.log()).isNotEqualTo(first.log());
        }
    }

    @Test
    void aProgramThatHangsIsKilled() {
        assertThatThrownBy(() -> Programs.run(SLEEP, Duration.ofMillis(50))).hasCauseInstanceOf(TimeoutException.class);
        Waiting.until(() -> ProcessHandle.current().children().findAny().isEmpty(), () -> "the program still runs");
    }

    private static MemberJvm sleeper(Path log) {
        return new MemberJvm("sleeper", SLEEP, log, Programs.SHORT);
    }
}
