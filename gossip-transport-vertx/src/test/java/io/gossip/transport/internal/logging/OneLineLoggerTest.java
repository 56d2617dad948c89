/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OneLineLoggerTest {
    private final List<Throwable> failures = new ArrayList<>();

    private final System.Logger failureLogger = new OneLineLogger(new System.Logger() {
        @Override
        public String getName() {
            return "failures";
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String text, @Nullable Throwable thrown) {
            if (thrown != null) {
                failures.add(thrown);
            }
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {}
    });

    /** These are LF, CR, ESC, NEL, the line separator and the right-to-left override. */
    @ParameterizedTest
    @ValueSource(ints = {0x0a, 0x0d, 0x1b, 0x85, 0x2028, 0x202e})
    void aMessageAndItsParametersStayOnOneLine(int character) {
        RecordingLogger recorded = new RecordingLogger();
        System.Logger logger = new OneLineLogger(recorded);
        String text = "down" + Character.toString(character) + "ERROR forged";

        logger.log(Level.WARNING, text);
        logger.log(Level.WARNING, () -> text);
        logger.log(Level.WARNING, "{0}", text);
        logger.log(Level.WARNING, text, new IOException());

        assertThat(recorded.lines).hasSize(4).containsOnly("WARNING down ERROR forged");
    }

    @Test
    void aPrintableMessageAndExceptionAreNotChanged() {
        RecordingLogger recorded = new RecordingLogger();
        String text = "it's {0}  " + "long ".repeat(1_000);
        IOException failure = new IOException(text, new IllegalStateException());

        new OneLineLogger(recorded).log(Level.INFO, text);
        failureLogger.log(Level.INFO, "failed", failure);

        assertThat(recorded.lines).containsExactly("INFO " + text);
        assertThat(failures).containsExactly(failure);
    }

    @Test
    void aFailedAssertionKeepsItsType() {
        AssertionError failure = new AssertionError("expected: 1\nbut was: 2");

        failureLogger.log(Level.ERROR, "failed", failure);

        assertThat(failures).containsExactly(failure);
    }

    @ParameterizedTest
    @ValueSource(strings = {"message", "cause", "suppressed"})
    void aStackTraceKeepsItsFactsAndForgesNoLine(String place) {
        String forged = "down\nERROR forged";
        IOException cause = new IOException(place.equals("cause") ? forged : "the cause");
        RuntimeException failure = new IllegalStateException(place.equals("message") ? forged : "failed", cause);
        failure.addSuppressed(new ArithmeticException(place.equals("suppressed") ? forged : "also"));
        cause.initCause(failure);

        failureLogger.log(Level.ERROR, "failed", failure);

        StringWriter trace = new StringWriter();
        failures.getFirst().printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString())
                .contains("down ERROR forged", "IllegalStateException", "IOException", "ArithmeticException")
                .doesNotContain("\nERROR");
        assertThat(failures.getFirst().getStackTrace()).isEqualTo(failure.getStackTrace());
    }
}
