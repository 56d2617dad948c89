/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.logging;

import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** A logger that records the level and the text of each line. */
public final class RecordingLogger implements System.Logger {
    public final List<String> lines = new ArrayList<>();
    public Level level = Level.ALL;

    @Override
    public String getName() {
        return "recording";
    }

    @Override
    public boolean isLoggable(Level asked) {
        return asked.getSeverity() >= level.getSeverity();
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String text, @Nullable Throwable thrown) {
        lines.add(level + " " + text);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, @Nullable Object... params) {
        lines.add(level + " " + format);
    }
}
