/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.persistence.FileMemberStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A process that tries to open a data directory, prints the result and exits. */
final class StoreOpenerProcess {
    private StoreOpenerProcess() {}

    static String open(Path directory) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        StoreOpenerProcess.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] args) {
        FileMemberStore store = new FileMemberStore(Path.of(args[0]));
        try {
            store.open();
            System.out.println("opened");
        } catch (IOException e) {
            System.out.println(e.getMessage());
        } finally {
            store.close();
        }
    }
}
