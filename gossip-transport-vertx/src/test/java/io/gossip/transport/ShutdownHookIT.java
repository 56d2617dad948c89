/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Closes Vert.x and exits at once, on an event loop or in a worker verticle. */
    static final class GivingUp {
        private GivingUp() {}

        public static void main(String[] arguments) {
            Vertx vertx = Vertx.vertx();
            ShutdownHook.install(vertx, Duration.ofDays(1));
            Promise<Context> where = Promise.promise();
            if (arguments[0].equals("loop")) {
                where.complete(vertx.getOrCreateContext());
            } else {
                vertx.deployVerticle(
                                context -> Future.succeededFuture(where.tryComplete(context)),
                                new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
                        .await();
            }
            where.future().result().runOnContext(now -> {
                vertx.close();
                System.exit(0);
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"loop", "worker"})
    void doesNotWaitForACloseThatTheExitBlocks(String mode) throws Exception {
        assertThat(run(GivingUp.class, mode)).contains("System.exit blocks a thread of Vert.x");
    }

    @Test
    void waitsUpToItsLimitForACloseThatIsUnderWay() throws Exception {
        assertThat(run(Application.class, "closing")).contains("Vert.x did not close within 500 ms");
    }

    @Test
    void doesNotWaitForACloseThatHasEnded() throws Exception {
        assertThat(run(Application.class, "closed")).doesNotContain("The process ends anyway");
    }

    private static String run(Class<?> program, String mode) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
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
