/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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

    @Test
    void logsThroughLogbackWithoutABridge() throws IOException {
        assertThat(run("slf4j-jdk-platform-logging.*", "logback"))
                .contains("WARN  [main] io.gossip.Probe - it's {0} and {}", "the cause")
                .doesNotContain("hidden");
    }

    @Test
    void logsThroughJavaUtilLoggingIfSlf4jHasNoProvider() throws IOException {
        assertThat(run("(slf4j-jdk-platform-logging|logback).*"))
                .contains("WARNING: it's {0} and {}", "the cause")
                .doesNotContain("hidden");
    }

    private static String run(String removedJars, String... arguments) throws IOException {
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().matches(removedJars))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder =
                new ProcessBuilder(java, "-Duser.language=en", "-cp", classPath, Application.class.getName());
        builder.command().addAll(Arrays.asList(arguments));
        builder.environment().remove("GOSSIP_LOG");
        try (var output = builder.redirectErrorStream(true).start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
