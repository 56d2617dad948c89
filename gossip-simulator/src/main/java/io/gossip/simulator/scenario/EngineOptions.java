/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.core.engine.GossipConfig;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The scenario statements that only set a value in the configuration of every engine. A new one needs only a row here: the
 * parser, the printer and the builder carry its text in {@link EngineSettings#options}.
 */
final class EngineOptions {
    private static final Map<String, BiConsumer<GossipConfig.Builder, LineTokenizer>> ROWS =
            Map.ofEntries(Map.entry("quick-start", (config, words) -> config.quickStart(isOn(words))));

    private EngineOptions() {}

    static boolean exists(String keyword) {
        return ROWS.containsKey(keyword);
    }

    /** {@return all keywords in alphabetical order, separated by commas} */
    static String keywords() {
        return String.join(", ", new TreeSet<>(ROWS.keySet()));
    }

    /** Sets an option, or throws a {@link ScenarioException} if the keyword is unknown or the value is invalid. */
    static void apply(String keyword, String value, GossipConfig.Builder config) {
        BiConsumer<GossipConfig.Builder, LineTokenizer> row = ROWS.get(keyword);
        if (row == null) {
            throw new ScenarioException("expected one of the options " + keywords() + ", got '" + keyword + "'");
        }
        LineTokenizer words = new LineTokenizer(value);
        row.accept(config, words);
        words.end();
    }

    private static boolean isOn(LineTokenizer words) {
        return words.oneOf(new Boolean[] {true, false}, isOn -> isOn ? "on" : "off");
    }
}
