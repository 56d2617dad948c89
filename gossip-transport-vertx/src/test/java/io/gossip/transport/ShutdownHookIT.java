/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.vertx.DedicatedEventLoop;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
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

    /** Exits on some thread of Vert.x, beside a verticle whose stop takes longer than the hook waits for a close that is stuck. */
    static final class GivingUp {
        private GivingUp() {}

        public static void main(String[] arguments) {
            String place = arguments[0];
            Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(8));
            ShutdownHook.install(vertx, Duration.ofDays(1));
            vertx.deployVerticle(new VerticleBase() {
                        @Override
                        public Future<?> stop() {
                            return arguments[2].equals("endless")
                                    ? Promise.promise().future()
                                    : vertx.timer(2_000).onSuccess(later -> System.err.println("saved"));
                        }
                    })
                    .await();
            Promise<Context> child = Promise.promise();
            ThreadingModel model = place.equals("worker") ? ThreadingModel.WORKER : ThreadingModel.EVENT_LOOP;
            vertx.deployVerticle(parent -> vertx.deployVerticle(
                            context -> Future.succeededFuture(child.tryComplete(context)),
                            new DeploymentOptions().setThreadingModel(model)))
                    .await();
            Runnable exit = () -> {
                if (arguments[1].equals("close")) {
                    vertx.close();
                }
                System.exit(0);
            };
            Context context = child.future().result();
            switch (place) {
                case "loop" ->
                    vertx.deployVerticle(failing -> Future.failedFuture("no database"))
                            .onFailure(failure -> vertx.runOnContext(now -> exit.run()));
                case "ordered", "unordered" ->
                    context.executeBlocking(Executors.callable(exit), place.equals("ordered"));
                default -> context.runOnContext(now -> exit.run());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"loop", "worker", "ordered"})
    void doesNotWaitForACloseThatTheExitBlocks(String place) throws Exception {
        assertThat(run(GivingUp.class, place, "close", "endless")).contains("System.exit blocks a thread of Vert.x");
    }

    @Test
    void waitsForTheWholeCloseAfterAnExitInAnUnorderedTask() throws Exception {
        assertThat(run(GivingUp.class, "unordered", "close", "slow"))
                .contains("saved")
                .doesNotContain("The process ends anyway");
    }

    @ParameterizedTest
    @ValueSource(strings = {"loop", "verticle", "worker"})
    void waitsOnlyForTheStopsThatCanRunAfterAnExitWithoutAClose(String place) throws Exception {
        assertThat(run(GivingUp.class, place, "exit", "slow"))
                .contains("saved", "System.exit blocks a thread of Vert.x");
    }

    /** Exits on an event loop, while a node on another one needs some time for its handover. */
    static final class Leaving {
        private Leaving() {}

        public static void main(String[] arguments) {
            Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(8));
            ShutdownHook.install(vertx, Duration.ofDays(1));
            Context main = vertx.getOrCreateContext();
            vertx.deployVerticle(context -> GossipNode.start(
                                    vertx, new GossipNodeOptions().setListenAddress("127.0.0.1:0"))
                            .onSuccess(node -> NodeInternals.of(node)
                                    .beforeClose(
                                            isClose -> {},
                                            () -> vertx.timer(2_000)
                                                    .onSuccess(later -> System.err.println("handed over")))))
                    .await();
            main.runOnContext(now -> System.exit(0));
        }
    }

    @Test
    void waitsForALeaveThatCanRun() throws Exception {
        assertThat(run(Leaving.class)).contains("handed over");
    }

    /** Exits on an event loop, while the admin server, whose stop precedes the leave, needs some time on its own loop. */
    static final class Administered {
        private Administered() {}

        public static void main(String[] arguments) {
            Vertx vertx = Vertx.vertx();
            ShutdownHook.install(vertx, Duration.ofDays(1));
            new DedicatedEventLoop(vertx, DedicatedEventLoop.Purpose.ADMIN)
                    .stopWithVertx(() -> vertx.timer(2_000).onSuccess(later -> System.err.println("admin stopped")));
            vertx.runOnContext(now -> System.exit(0));
        }
    }

    @Test
    void waitsForAStopOnADedicatedLoop() throws Exception {
        assertThat(run(Administered.class)).contains("admin stopped");
    }

    @Test
    void waitsUpToItsLimitForACloseThatIsUnderWay() throws Exception {
        assertThat(run(Application.class, "closing")).contains("Vert.x did not close within 500 ms");
    }

    @Test
    void doesNotWaitForACloseThatHasEnded() throws Exception {
        assertThat(run(Application.class, "closed")).doesNotContain("The process ends anyway");
    }

    private static String run(Class<?> program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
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
