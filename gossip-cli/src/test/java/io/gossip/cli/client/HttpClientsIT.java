/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The quick exit relies on the name of a thread of the JDK, and on its reaction to an interrupt. */
final class HttpClientsIT {
    @Test
    void endAllEndsTheThreadOfEveryClient() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TwoClients.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Has a process of its own, because it would end the clients of other tests. */
    static final class TwoClients {
        /** A field, because an unreachable client ends by itself. */
        private static final HttpClients CLIENTS = new HttpClients(Duration.ofMinutes(1), Optional.empty());

        private TwoClients() {}

        public static void main(String[] args) throws InterruptedException {
            // The first client also starts the threads that all clients share.
            new HttpClients(Duration.ofMinutes(1), Optional.empty()).of(NodeUrl.parse("https://127.0.0.1:1"));
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            CLIENTS.of(NodeUrl.parse("http://127.0.0.1:1"));
            CLIENTS.of(NodeUrl.parse("https://127.0.0.1:1"));
            Set<Thread> started = new HashSet<>(Thread.getAllStackTraces().keySet());
            started.removeAll(before);

            HttpClients.endAll();

            for (Thread thread : started) {
                thread.join(60_000);
            }
            assertThat(started).hasSize(2).noneMatch(Thread::isAlive);
        }
    }
}
