/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Cluster;
import io.gossip.testkit.MemberJvm;
import io.gossip.testkit.Waiting;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A sender with the default limit publishes 3 MB a second beside a member whose application hangs. It ends if it runs out of heap. The long
 * form is {@code -Dgossip.hung.seconds=300 -Dgossip.hung.heap=256m}.
 */
@Timeout(1_800)
@Tag("long")
class HungConsumerIT {
    private static final int SECONDS = Integer.getInteger("gossip.hung.seconds", 10);
    private static final String HEAP = System.getProperty("gossip.hung.heap", "48m");

    private static final class Member extends MemberJvm {
        Member(String name, List<String> options, Path log) {
            super(
                    name,
                    command(options, System.getProperty("java.class.path"), StreamProcess.class, List.of()),
                    log,
                    Duration.ofMinutes(2));
            listen(event -> {}, () -> {});
        }

        String address() {
            return readiness().getString("address");
        }

        JsonObject run(String command) {
            return call(command, new JsonObject());
        }

        void awaitStatus(String field, int value) {
            Waiting.until(() -> run("status").getInteger(field) == value, () -> run("status"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSenderSurvivesAndTheThirdMemberGetsEveryMessage(boolean hasSecret, @TempDir Path directory)
            throws IOException {
        List<String> options = new ArrayList<>(
                List.of("-Xmx" + HEAP, "-Dgossip.cluster-id=" + UUID.randomUUID(), "-Dgossip.phi-threshold=1000"));
        if (hasSecret) {
            options.add("-Dgossip.secret-file="
                    + Files.writeString(directory.resolve("secret"), "0123456789abcdef0123456789abcdef"));
        }
        try (Cluster<Member> cluster = new Cluster<>("hung-consumer", hasSecret ? "secret" : "plain")) {
            Member sender = cluster.add("sender", log -> new Member("sender", options, log));
            options.addAll(List.of("-Xmx256m", "-Dgossip.seed=" + sender.address()));
            Member hung = cluster.add("hung", log -> new Member("hung", options, log));
            Member third = cluster.add("third", log -> new Member("third", options, log));
            hung.run("consume");
            third.run("consume");
            hung.awaitStatus("received", publish(sender, third));

            hung.run("hang");
            for (int second = 0; second < SECONDS; second++) {
                publish(sender, third);
            }
            assertThat(sender.run("status").getLong("rejected")).isPositive();

            hung.run("resume");
            sender.awaitStatus("queued", 0);
            hung.awaitStatus("highest", publish(sender, third));
        }
    }

    /** Publishes for a second, waits until a consumer has all messages so far, and returns their number. */
    private static int publish(Member sender, Member consumer) {
        int sent = sender.run("publish").getInteger("sent");
        consumer.awaitStatus("received", sent);
        return sent;
    }
}
