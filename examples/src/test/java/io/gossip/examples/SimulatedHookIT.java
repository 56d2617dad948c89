/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.ShutdownHook;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application that installs the shutdown hook, as the README's does, can be tested in virtual time. */
@Tag("smoke")
class SimulatedHookIT {
    @Test
    void theHookOfAKilledMemberDoesNotDelayTheExitOfTheJvm() {
        try (Program program = new Program(Application.class.getName())) {
            program.awaitEnd();
            assertThat(program.exitStatus()).isZero();
        }
    }

    static final class Application {
        private Application() {}

        public static void main(String[] args) {
            Simulation.run(1, simulation -> {
                Member member = simulation.addHost("a").startVertx();
                simulation.await(member.ready());
                ShutdownHook.install(Objects.requireNonNull(member.vertx()), Duration.ofDays(1));
                member.kill();
            });
            System.exit(0);
        }
    }
}
