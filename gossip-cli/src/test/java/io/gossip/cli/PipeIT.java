/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipService;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the program in shell pipelines. */
@Timeout(600)
final class PipeIT {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        LocalNode.await(vertx.close());
    }

    /** Starts a script in which {@code gossip} runs the program. Standard error is merged into standard output. */
    private static Process bash(String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                "bash",
                "-c",
                "gossip() { \"$JAVA\" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar \"$JAR\" \"$@\"; }; " + script);
        builder.environment()
                .put(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
        builder.environment().put("JAR", Objects.requireNonNull(System.getProperty("gossip.jar")));
        return builder.redirectErrorStream(true).start();
    }

    private static String output(Process process) throws IOException, InterruptedException {
        assertThat(process.waitFor(GossipProcess.MAX_WAIT_SECONDS, TimeUnit.SECONDS))
                .as("ended")
                .isTrue();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void eventsExitsWhenReaderClosesPipe() throws IOException, InterruptedException {
        MeterRegistry registry = new SimpleMeterRegistry();
        LocalNode node = new LocalNode(vertx, "one");
        node.setup = web -> web.meterRegistry(registry);
        node.start();
        Process script =
                bash("gossip events --timeout 60s --url " + node.url() + " | head -n 1; echo ${PIPESTATUS[@]}");
        LocalNode.await(
                "it follows", () -> registry.get("gossip.http.streams").gauge().value() == 1);

        // There is only one event, so the command must detect the closed pipe without a failed write.
        LocalNode.await(GossipService.create(vertx, "one").set("k", "v"));

        assertThat(output(script)).matches("\\S+ set one .+\n0 0\n");
    }

    @Test
    void closedPipeDoesNotChangeExitStatus() throws IOException, InterruptedException {
        String failingScenario =
                "printf 'scenario a\ninterval 100ms\ndetector 8 500ms\nat 5s pause 2 for 10s\nexpect no-false-deaths\n'";

        assertThat(output(bash("gossip simulate --list | true; echo ${PIPESTATUS[@]}")))
                .isEqualTo("0 0\n");
        assertThat(output(bash(
                        failingScenario + " | gossip simulate /dev/stdin 2>/dev/null | true; echo ${PIPESTATUS[@]}")))
                .isEqualTo("0 1 0\n");
    }

    @Test
    void decodesLinesUntilReaderClosesPipe() throws IOException, InterruptedException {
        assertThat(output(bash("echo 53b00003 | gossip decode --lines --file /dev/stdin")))
                .contains("BadCluster");
        String endless = "while echo 53b00003; do :; done 2>/dev/null";
        assertThat(output(bash(endless + " | gossip decode --lines | head -n 1; echo ${PIPESTATUS[1]}")))
                .matches("\\{.+}\n0\n");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskIsAFailure() throws IOException, InterruptedException {
        // The reason comes from the C library, which translates it. LC_ALL would also change the encoding of paths.
        String english = "export LANGUAGE=C; ";

        assertThat(output(bash(english + "gossip decode --hex 53b00003 >/dev/full; echo $?")))
                .isEqualTo("gossip: cannot write to standard output: No space left on device\n1\n");
    }
}
