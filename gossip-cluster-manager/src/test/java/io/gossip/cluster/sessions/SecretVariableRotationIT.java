/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.Release;
import io.gossip.transport.internal.security.SharedSecret;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Changes a secret in {@code GOSSIP_SECRET} as {@code docs/operations/encryption.md} says, by three rolling updates. Meanwhile, all members
 * write sessions and call each other over the event bus.
 */
@DisabledOnOs(OS.WINDOWS) // the members start through env
class SecretVariableRotationIT {
    private static final int MEMBERS = 3;
    private static final int SESSIONS = 200;
    private static final String OLD = "the-old-secret-of-the-rotation-test";
    private static final String NEW = "the-new-secret-of-the-rotation-test";

    private final SessionClient sessions = new SessionClient();

    @Test
    void noCallFailsAndNoSessionIsLost() {
        try (ProcessCluster cluster = new ProcessCluster("rotation", 128)) {
            cluster.setSecretVariable(OLD);
            cluster.start(MEMBERS, Release.CURRENT);
            sessions.store(cluster.members(), SessionClient.range(0, SESSIONS));

            try (SteadyLoad load = new SteadyLoad(cluster, sessions, SESSIONS)) {
                for (String step : List.of(OLD + "," + NEW, NEW + "\n" + OLD, NEW)) {
                    cluster.setSecretVariable(step);
                    for (int i = 0; i < MEMBERS; i++) {
                        cluster.start(Release.CURRENT);
                        cluster.terminate(cluster.oldest());
                        load.awaitProgress();
                        cluster.assertAllReachEachOther();
                    }
                }
                load.finish();
                assertThat(load.failedWrites()).isEmpty();
            }

            sessions.awaitAllAt(cluster.members());
            for (MemberHandle member : cluster.members()) {
                assertThat(member.log())
                        .content()
                        .contains("encryption is on: " + SharedSecret.of(NEW).name() + " encrypts;");
            }
            cluster.all().forEach(member -> assertThat(member.log()).content().doesNotContain(OLD, NEW));
        }
    }
}
