/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.Launch;
import io.gossip.junit.RandomFaultTest;
import io.gossip.junit.TestCluster;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Checks what the manual says about {@link InvoiceTest} with a store that ignores the fencing token. */
@Tag("slow")
@Tag("long")
class StaleWriteTest {
    /** Only the test below runs it. Other faults than pauses would only make the search longer. */
    static class Unfenced {
        @RandomFaultTest(runs = 100, faults = RandomFaultTest.Kind.PAUSE)
        void noInvoiceNumberIsUsedTwice(TestCluster cluster) {
            InvoiceTest test = new InvoiceTest();
            test.store = new InvoiceTest.Store();
            test.noInvoiceNumberIsUsedTwice(cluster);
        }
    }

    static class Fenced {
        @RandomFaultTest(faults = RandomFaultTest.Kind.PAUSE)
        void noInvoiceNumberIsUsedTwice(TestCluster cluster) {
            new InvoiceTest().noInvoiceNumberIsUsedTwice(cluster);
        }
    }

    @Test
    void randomFaultsFindTheStaleWriteTheSeedReplaysItAndFencingPreventsIt() {
        TestExecutionSummary search = Launch.run(Unfenced.class, Map.of());
        assertThat(search.getFailures()).hasSize(1);
        Throwable found = search.getFailures().get(0).getException();
        Map<String, String> seed = Map.of("gossip.junit.seed", String.valueOf(search.getTestsStartedCount()));
        assertThat(found)
                .hasMessageContaining("distinct numbers")
                .hasMessageEndingWith("-Dgossip.junit.seed=" + search.getTestsStartedCount());

        TestExecutionSummary replay = Launch.run(Unfenced.class, seed);
        assertThat(replay.getTestsStartedCount()).isEqualTo(1);
        assertThat(replay.getFailures().get(0).getException()).hasMessage(found.getMessage());

        assertThat(Launch.run(Fenced.class, seed).getTestsSucceededCount()).isEqualTo(1);
    }
}
