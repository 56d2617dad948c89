/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses the text form of a scenario, which has one statement per line. The grammar is in gossip-simulator/README.md.
 */
final class ScenarioParser {
    private static final Set<String> REPEATABLE = Set.of("at", "expect", "excuse");

    private @Nullable ScenarioBuilder builder;
    private final Map<String, Integer> linesOfSettings = new HashMap<>();

    Scenario parse(String text) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            LineTokenizer words = new LineTokenizer(lines.get(i));
            if (words.hasMore()) {
                try {
                    read(words, i + 1);
                } catch (ScenarioException e) {
                    throw new ScenarioException("line " + (i + 1) + ": " + e.getMessage());
                }
            }
        }
        if (builder == null) {
            throw new ScenarioException("line 1: expected 'scenario NAME' first, but the scenario is empty");
        }
        return builder.build();
    }

    private void read(LineTokenizer words, int line) {
        String first = words.next("a setting, 'at' or 'expect'");
        if (words.isGarbled() && !first.equals("about")) {
            throw new ScenarioException("this line is not valid UTF-8; save the file as UTF-8");
        }
        if (builder == null) {
            if (!first.equals("scenario")) {
                throw new ScenarioException("expected 'scenario NAME' first, got '" + first + "'");
            }
            builder = Scenario.builder(words.next("a name"));
        } else {
            requireNew(first, words, line);
            statement(builder, first, words);
            builder.engineValidator();
        }
        words.end();
    }

    /** Rejects a repeated setting, because its first value would be ignored silently. */
    private void requireNew(String first, LineTokenizer words, int line) {
        String setting = switch (first) {
            case "network" -> first + " " + words.peek();
            case "at-most" -> "duration";
            default -> first;
        };
        Integer before = REPEATABLE.contains(first) ? null : linesOfSettings.putIfAbsent(setting, line);
        if (before != null) {
            throw new ScenarioException(
                    "'" + first + "' repeats the setting on line " + before + "; remove one of the two lines");
        }
    }

    private static void statement(ScenarioBuilder builder, String first, LineTokenizer words) {
        switch (first) {
            case "about" -> builder.about(words.rest());
            case "members" -> builder.members((int) words.integer(1, 100_000));
            case "seed-nodes" -> builder.seedNodes(words.members());
            case "start-every" -> builder.startEvery(words.nonNegativeDuration());
            case "keys" -> {
                int keys = (int) words.integer(0, 100_000);
                words.word("of");
                builder.initialKeys(keys, (int) words.integer(0, 60_000));
            }
            case "node-id-bytes" -> builder.nodeIdBytes((int) words.integer(0, 1_024));
            case "duration" -> builder.duration(words.nonNegativeDuration());
            case "at-most" -> builder.atMost(words.nonNegativeDuration());
            case "random-seed" -> builder.randomSeed(words.integer(Long.MIN_VALUE, Long.MAX_VALUE));
            case "interval" -> builder.interval(words.duration());
            case "protocol" -> builder.protocol(words.oneOf(ProtocolVersion.values(), EngineSettings::word));
            case "fanout" -> builder.fanout((int) words.integer(1, 64));
            case "push-pause" -> builder.pushPause(words.duration());
            case "older" ->
                throw new ScenarioException(
                        "'older' no longer exists. For members without eager push and V2, use 'rust-like'");
            case "rust-like" -> builder.rustLike(words.members());
            case "sealed" -> builder.sealed(true);
            case "life-line" -> builder.lifeLine(words.duration());
            case "detector" -> builder.detector(words.number(), words.duration());
            case "detector-rule" -> builder.detectorRule(words.oneOf(DetectorRule.values(), DetectorRule::word));
            case "grace" -> builder.grace(words.duration(), words.duration());
            case "limits" -> builder.limits((int) words.integer(512, 65_507), (int) words.integer(1, 1_000_000));
            case "state-limit" -> builder.stateLimit(words.integer(1L << 20, 1L << 40));
            case "network" -> builder.network(NetworkSettingParser.change(words));
            case "excuse" -> excuse(builder, words);
            case "expect" -> builder.expect(ExpectationParser.expectation(words));
            case "at" -> at(builder, words.nonNegativeDuration(), words);
            default -> {
                if (!EngineOptions.exists(first)) {
                    throw new ScenarioException(
                            "expected about, members, seed-nodes, start-every, keys, node-id-bytes, duration, at-most, random-seed, "
                                    + "interval, protocol, fanout, push-pause, rust-like, life-line, sealed, detector, detector-rule, grace, limits, "
                                    + "state-limit, " + EngineOptions.keywords()
                                    + ", network, excuse, expect or at, got '"
                                    + first + "'");
                }
                builder.option(first, words.rest());
            }
        }
    }

    private static void excuse(ScenarioBuilder builder, LineTokenizer words) {
        String invariant = words.next("the name of an invariant");
        if (words.hasMore()) {
            words.word("where-affected");
            builder.excuseWhereAffected(invariant);
        } else {
            builder.excuse(invariant);
        }
    }

    private static void at(ScenarioBuilder builder, Duration when, LineTokenizer words) {
        String verb = words.next("an action");
        if (verb.equals("expect")) {
            builder.expect(ExpectationParser.timed(when, words));
        } else {
            Action action = ActionParser.action(verb, words);
            builder.engineValidator().check(action);
            builder.at(when, action);
        }
    }
}
