/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ShutdownHookIT {
    /** Closes Vert.x itself, and exits either meanwhile, with a verticle that never stops, or afterwards. */
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) {
            Vertx vertx = Vertx.vertx();
            if (arguments[0].equals("closed")) {
                ShutdownHook.install(vertx);
                vertx.close().onComplete(closed -> System.exit(0));
                return;
            }
            ShutdownHook.install(vertx, Duration.ofMillis(500));
            vertx.deployVerticle(new VerticleBase() {
                        @Override
                        public Future<?> stop() {
                            return Promise.promise().future();
                        }
                    })
                    .await();
            vertx.close();
            System.exit(0);
        }
    }

    @Test
    void waitsUpToItsLimitForACloseThatIsUnderWay() throws Exception {
        assertThat(run("closing")).contains("Vert.x did not close within 500 ms");
    }

    @Test
    void doesNotWaitForACloseThatHasEnded() throws Exception {
        assertThat(run("closed")).doesNotContain("The process ends anyway");
    }

    private static String run(String mode) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Application.class.getName(),
                        mode)
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(process.waitFor(100, TimeUnit.SECONDS)).isTrue();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.exitValue()).as(output).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
