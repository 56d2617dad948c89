/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import io.gossip.transport.ShutdownHook;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.logging.LogManager;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Tests which logging backend the library uses in an application. The test is in this module because it has Logback.
 */
@Timeout(120)
class LibraryLogIT {
    /** An application that logs one line through the library's logger. */
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) {
            System.Logger logger = VertxAwareLoggerFactory.named("io.gossip.Probe");
            logger.log(System.Logger.Level.DEBUG, "hidden");
            logger.log(System.Logger.Level.WARNING, "it's {0} and {}", new IllegalStateException("the cause"));
            if (arguments.length > 0) {
                LogConfigurator.flushAndStop();
            }
        }
    }

    /** An application that logs before and after its logging system stops, and whose verticle ends the process. */
    static final class Exiting {
        private Exiting() {}

        public static void main(String[] arguments) {
            System.Logger logger = VertxAwareLoggerFactory.named("io.gossip.Probe");
            logger.log(System.Logger.Level.WARNING, "before the shutdown");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                if (arguments.length > 0) {
                    logger.log(System.Logger.Level.WARNING, "before the stop");
                    ((LoggerContext) LoggerFactory.getILoggerFactory()).stop();
                } else {
                    LogManager.getLogManager().reset(); // as the JDK's own hook does at some time
                }
                logger.log(System.Logger.Level.INFO, "hidden");
                logger.log(System.Logger.Level.WARNING, "after the stop");
            }));
            Vertx vertx = Vertx.vertx();
            ShutdownHook.install(vertx, Duration.ofMillis(300));
            vertx.deployVerticle(context -> {
                context.owner().setTimer(1, timer -> System.exit(0));
                return Future.succeededFuture();
            });
        }
    }

    @Test
    void writesWarningsOnceEvenAfterLogbackHasStopped() throws IOException {
        assertThat(run(Exiting.class, "slf4j-jdk-platform-logging.*", "logback"))
                .containsOnlyOnce("before the shutdown")
                .containsOnlyOnce("before the stop")
                .containsOnlyOnce("WARNING io.gossip.Probe - after the stop")
                .doesNotContain("hidden");
    }

    @Test
    void theShutdownHookEndsABlockedProcessAndWarnsAfterJavaUtilLoggingHasStopped() throws IOException {
        assertThat(run(Exiting.class, "(slf4j-jdk-platform-logging|logback).*"))
                .containsOnlyOnce("before the shutdown")
                .containsOnlyOnce("WARNING io.gossip.Probe - after the stop")
                .contains("Vert.x did not close within 300 ms")
                .doesNotContain("hidden");
    }

    @Test
    void logsThroughLogbackWithoutABridge() throws IOException {
        assertThat(run(Application.class, "slf4j-jdk-platform-logging.*", "logback"))
                .contains("WARN  [main] io.gossip.Probe - it's {0} and {}", "the cause")
                .doesNotContain("hidden");
    }

    @Test
    void logsThroughJavaUtilLoggingIfSlf4jHasNoProvider() throws IOException {
        assertThat(run(Application.class, "(slf4j-jdk-platform-logging|logback).*"))
                .contains("WARNING: it's {0} and {}", "the cause")
                .doesNotContain("hidden");
    }

    private static String run(Class<?> main, String removedJars, String... arguments) throws IOException {
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().matches(removedJars))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Duser.language=en",
                "-cp",
                classPath,
                main.getName());
        builder.command().addAll(Arrays.asList(arguments));
        builder.environment().remove("GOSSIP_LOG");
        try (var output = builder.redirectErrorStream(true).start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
