/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;
import java.util.List;

class OutageTest {
    @ClusterTest(failOnUnhandled = true)
    void invoiceNumbersSurviveAPowerCut(TestCluster cluster) {
        cluster.options().setConsistentDataDir("/var/lib/shop");
        List<TestMember> members = cluster.start();
        assertEquals(1, cluster.await(nextNumber(members.get(0))));

        members.forEach(TestMember::powerOff);
        members.get(0).disk().wipe();
        members.get(1).moveToNewHost();
        members.forEach(TestMember::restart);
        cluster.heal();

        assertEquals(2, cluster.await(nextNumber(members.get(0))));
    }

    private static Future<Long> nextNumber(TestMember member) {
        return member.vertx().sharedData().getCounter("invoice").compose(Counter::incrementAndGet);
    }
}
