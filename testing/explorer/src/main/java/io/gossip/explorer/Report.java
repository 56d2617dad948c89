/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Trait;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The result of one run, as a search needs it. It travels between JVMs as one line of JSON.
 *
 * @param randomSeed the seed of the scenario
 * @param trace the hash of the run
 * @param virtualMillis its length
 * @param counts what {@link Summary#count(Outcome)} has counted
 * @param violations the first violation that each checker found, by its name; or what aborted the run
 */
record Report(
        long randomSeed, long trace, long virtualMillis, Map<String, Long> counts, Map<String, String> violations) {
    /** The name under which a run is reported that did not reach its verdicts, for example because a task blocked. */
    static final String ABORTED = "ABORTED";

    /** Vert.x draws these at random, so they would make the reports of equal runs differ. */
    private static final Pattern REPLY_ADDRESS = Pattern.compile("__vertx\\.reply\\.[0-9a-f-]+");

    static Report of(Scenario scenario) {
        long randomSeed = scenario.randomSeed();
        Outcome outcome;
        try {
            outcome = Runner.run(scenario);
        } catch (RuntimeException | AssertionError | StackOverflowError failure) {
            return aborted(randomSeed, failure);
        }
        Map<String, Long> counts = Summary.count(outcome);
        if (scenario.has(Trait.VERTICLES)) {
            counts.put(scenario.has(Trait.NO_MANAGER) ? Summary.ALONE : Summary.BESIDE_MANAGER, 1L);
        }
        Map<String, String> violations = new TreeMap<>();
        outcome.violated()
                .forEach(checker -> violations.put(
                        checker.name(),
                        REPLY_ADDRESS
                                .matcher(outcome.verdict(checker).toString())
                                .replaceAll("__vertx.reply")));
        return new Report(randomSeed, outcome.trace(), (long) outcome.history().ended, counts, violations);
    }

    static Report aborted(long randomSeed, Throwable failure) {
        StringWriter stack = new StringWriter();
        failure.printStackTrace(new PrintWriter(stack));
        return new Report(randomSeed, 0, 0, Map.of(), Map.of(ABORTED, stack.toString()));
    }

    String toJson() {
        return JsonObject.of(
                        "seed",
                        randomSeed,
                        "trace",
                        trace,
                        "millis",
                        virtualMillis,
                        "counts",
                        counts,
                        "violations",
                        violations)
                .encode();
    }

    static Report parse(String line) {
        JsonObject json = new JsonObject(line);
        Map<String, Long> counts = new TreeMap<>();
        json.getJsonObject("counts")
                .forEach(count -> counts.put(count.getKey(), ((Number) count.getValue()).longValue()));
        Map<String, String> violations = new TreeMap<>();
        json.getJsonObject("violations")
                .forEach(violation -> violations.put(violation.getKey(), (String) violation.getValue()));
        return new Report(json.getLong("seed"), json.getLong("trace"), json.getLong("millis"), counts, violations);
    }
}
