/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** The heartbeats and leases of a member do not depend on the event loops of its application. */
class DedicatedEventLoopTest {
    @Test
    void keepsItsLockWhileAllEventLoopsOfTheApplicationAreBlocked() {
        Simulation.run(1, simulation -> {
            List<Member> members = new SingletonCluster(simulation, 3, 0).members;
            Member holder = members.get(0);
            Member other = members.get(1);
            simulation.await(lock(holder));

            holder.stallApplication();
            Future<?> second = lock(other);
            simulation.await(second::isComplete);

            assertThat(second.cause()).isInstanceOf(TimeoutException.class);
            assertThat(other.reachable()).hasSize(3);
        });
    }

    private static Future<?> lock(Member member) {
        return member.call(vertx -> vertx.sharedData().getLockWithTimeout("job", 20_000));
    }
}
