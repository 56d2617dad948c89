/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.internal.vertx.SimulationThread;
import io.gossip.junit.internal.vertx.VirtualProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.jspecify.annotations.Nullable;

/** Diverts what a simulation's thread logs through {@code java.util.logging} or Logback into its timeline. Other threads log as before. */
final class LogCapture extends Handler {
    private static final ThreadLocal<@Nullable Timeline> TIMELINE = new ThreadLocal<>();

    private LogCapture() {
        setFormatter(new SimpleFormatter());
    }

    /** Keeps the records of a thread from the usual handlers while the action runs. */
    static void during(Thread simulation, Runnable action) {
        Logger root = Logger.getLogger("");
        List<Runnable> undo = new ArrayList<>();
        for (Handler handler : root.getHandlers()) {
            Filter before = handler.getFilter();
            handler.setFilter(record ->
                    !simulation.equals(Thread.currentThread()) && (before == null || before.isLoggable(record)));
            undo.add(() -> handler.setFilter(before));
        }
        if (LogCapture.class.getResource("/ch/qos/logback/classic/LoggerContext.class") != null) {
            undo.add(LogbackCapture.install(simulation));
        }
        LogCapture capture = new LogCapture();
        root.addHandler(capture);
        try {
            action.run();
        } finally {
            root.removeHandler(capture);
            undo.forEach(Runnable::run);
        }
    }

    /** Sets where the records of the calling thread go. */
    static void sendTo(Timeline timeline) {
        TIMELINE.set(timeline);
    }

    @Override
    public void publish(LogRecord record) {
        if (TIMELINE.get() != null) {
            add(record.getLevel(), Objects.toString(getFormatter().formatMessage(record)), record.getThrown());
        }
    }

    /** Adds a line to the timeline of the calling thread, if it has one. */
    static void add(Level level, String text, @Nullable Throwable thrown) {
        Timeline timeline = TIMELINE.get();
        VirtualProcess process = SimulationThread.currentProcess();
        if (timeline != null && (process == null || !process.hasEnded())) {
            timeline.add(process == null ? null : process.name(), level, text, thrown);
        }
    }

    @Override
    public void flush() {
        // Nothing is buffered.
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
