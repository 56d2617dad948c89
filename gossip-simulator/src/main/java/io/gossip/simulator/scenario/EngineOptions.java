/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.core.engine.GossipConfig;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The scenario statements without a record component of their own. A new one needs only a row here: the
 * parser, the printer and the builder carry its text in {@link EngineSettings#options}. The row of a statement that the simulator carries
 * out, and not the engine, only checks the syntax.
 */
final class EngineOptions {
    static final String AS_NODE = "as-node";
    static final String REGIONS = "regions";
    static final String ROLLOUT = "rollout";

    private static final Map<String, BiConsumer<GossipConfig.Builder, LineTokenizer>> ROWS = Map.ofEntries(
            Map.entry("quick-start", (config, words) -> config.quickStart(isOn(words))),
            Map.entry(AS_NODE, (config, words) -> isOn(words)),
            Map.entry(REGIONS, (config, words) -> Regions.parse(words)),
            Map.entry(ROLLOUT, (config, words) -> Rollout.parse(words)));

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

    static boolean isOn(LineTokenizer words) {
        return words.oneOf(new Boolean[] {true, false}, isOn -> isOn ? "on" : "off");
    }
}
