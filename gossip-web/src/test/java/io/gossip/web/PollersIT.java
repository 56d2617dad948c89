/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Programs;
import io.gossip.testkit.RandomSeed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link PollerSoak} in a JVM with a small heap. {@code -Dgossip.pollers.minutes=5} selects the long form. */
@Tag("slow")
class PollersIT {
    @Test
    void steadyPollersGetWholeResponsesBesideABlockedSubscriber() {
        int minutes = Integer.getInteger("gossip.pollers.minutes", 0);
        String output = Programs.run(ChildProcess.java(
                List.of(
                        minutes > 0 ? "-Xmx256m" : "-Xmx96m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path")),
                PollerSoak.class,
                List.of(minutes > 0 ? "200000" : "60000", Integer.toString(minutes), Long.toString(RandomSeed.get()))));

        System.out.println(output);
        assertThat(output).contains(PollerSoak.PASSED);
    }
}
