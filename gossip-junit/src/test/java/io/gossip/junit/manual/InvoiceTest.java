/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.junit.RandomFaultTest;
import io.gossip.junit.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An application that numbers invoices in a singleton, and the test of its invariant. */
class InvoiceTest {
    /** Stands in for a database. It ignores the fencing token, which is the bug that {@link StaleWriteTest} finds. */
    static class Store {
        final List<Integer> invoices = new ArrayList<>();

        int lastNumber(long token) {
            return invoices.size();
        }

        void write(long token, int number) {
            invoices.add(number);
        }
    }

    static class FencedStore extends Store {
        private long newestToken;

        @Override
        int lastNumber(long token) {
            newestToken = Math.max(newestToken, token);
            return super.lastNumber(token);
        }

        @Override
        void write(long token, int number) {
            if (token >= newestToken) {
                super.write(token, number);
            }
        }
    }

    static class Invoicer extends VerticleBase {
        private final Store store;
        private final long token;
        private int number;

        Invoicer(Store store, long token) {
            this.store = store;
            this.token = token;
        }

        @Override
        public Future<?> start() {
            number = store.lastNumber(token);
            vertx.setPeriodic(100, timer -> store.write(token, ++number));
            return Future.succeededFuture();
        }
    }

    Store store = new FencedStore();

    @RandomFaultTest(runs = 3, failOnUnhandled = true)
    void noInvoiceNumberIsUsedTwice(TestCluster cluster) {
        cluster.start();
        cluster.deploy(member -> new ClusterSingleton(
                ConsistentData.of(member.vertx()), "invoices", token -> new Invoicer(store, token)));

        cluster.runFor(Duration.ofMinutes(1));
        cluster.heal();

        assertFalse(store.invoices.isEmpty());
        assertEquals(store.invoices.size(), store.invoices.stream().distinct().count(), "distinct numbers");
    }
}
