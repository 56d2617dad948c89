/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One run, described: who takes part, on what network, what is done to them and when, and what is to be seen.
 *
 * <p>Made by {@link #builder} or read from text by {@link #parse}; {@link #toString} gives the text back.
 *
 * <p><b>Threads:</b> immutable.
 *
 * @param name one word
 * @param about what it proves, one line; may be empty
 * @param members how many, numbered from 1
 * @param seedNodes the members that all others know from the start
 * @param startEvery time between the starts of two members
 * @param initialKeys keys that each member has from the start
 * @param initialValueBytes length of their values
 * @param nodeIdBytes length that node ids are filled up to
 * @param engine how members are configured
 * @param network how the network behaves at first
 * @param duration virtual time that the run takes
 * @param endsEarly whether the run ends as soon as nothing more is to be done or to be seen
 * @param randomSeed start value of all that is left to chance
 * @param steps what is done, in the order of time
 * @param expectations what is to be seen
 * @param excused names of laws that this scenario breaks on purpose, sorted
 * @param excusedWhereAffected x
 */
public record Scenario(
        String name,
        String about,
        int members,
        MemberSet seedNodes,
        Duration startEvery,
        int initialKeys,
        int initialValueBytes,
        int nodeIdBytes,
        EngineSettings engine,
        NetworkSettings network,
        Duration duration,
        boolean endsEarly,
        long randomSeed,
        List<Step> steps,
        List<Expectation> expectations,
        Set<String> excused,
        Set<String> excusedWhereAffected) {
    /** The simulated time from the end of a process until the life line reports it, unless a scenario sets its own. */
    private static final Duration LIFE_LINE_DELAY = Duration.ofMillis(20);

    /**
     * An action and its moment.
     *
     * @param at virtual time since the start of the run
     * @param action what is done
     */
    public record Step(Duration at, Action action) {
        /** {@return when it is over} */
        public Duration end() {
            return at.plus(action.lasts());
        }
    }

    /**
     * Checks that the parts fit together.
     *
     * @throws ScenarioException if a member does not exist, something happens after the end, or engines refuse what they are
     *     to run with or to write
     */
    public Scenario {
        steps = steps.stream()
                .sorted((a, b) -> a.at().compareTo(b.at())) // stable: what is done at one moment keeps its order
                .toList();
        expectations = List.copyOf(expectations);
        excused = Collections.unmodifiableSet(new TreeSet<>(excused));
        excusedWhereAffected = Collections.unmodifiableSet(new TreeSet<>(excusedWhereAffected));
        excusedWhereAffected.forEach(ScenarioValidator::requireScopable);
        ScenarioValidator.check(members, seedNodes, engine, duration, steps, expectations, name);
        EngineValidator engines = new EngineValidator(engine, members, nodeIdBytes);
        engines.checkInitialKeys(initialKeys, initialValueBytes);
        steps.forEach(step -> engines.check(step.action()));
    }

    /** Creates a scenario without scoped waivers. */
    public Scenario(
            String name,
            String about,
            int members,
            MemberSet seedNodes,
            Duration startEvery,
            int initialKeys,
            int initialValueBytes,
            int nodeIdBytes,
            EngineSettings engine,
            NetworkSettings network,
            Duration duration,
            boolean endsEarly,
            long randomSeed,
            List<Step> steps,
            List<Expectation> expectations,
            Set<String> excused) {
        this(
                name,
                about,
                members,
                seedNodes,
                startEvery,
                initialKeys,
                initialValueBytes,
                nodeIdBytes,
                engine,
                network,
                duration,
                endsEarly,
                randomSeed,
                steps,
                expectations,
                excused,
                Set.of());
    }

    /** {@return when the last action is over and all members have started} */
    public Duration quietFrom() {
        return ScenarioValidator.end(startEvery.multipliedBy(members), steps);
    }

    /** Starts from the defaults (one word). */
    public static ScenarioBuilder builder(String name) {
        return new ScenarioBuilder(name);
    }

    /**
     * Returns this scenario with protocol V2 and the life line, which a node uses by default and a scenario does not. The
     * protocol is replaced even if the scenario names one. All other settings, the actions and the expectations are kept.
     */
    public Scenario withNodeDefaults() {
        return toBuilder()
                .protocol(ProtocolVersion.V2)
                .lifeLine(engine.lifeLine().isZero() ? LIFE_LINE_DELAY : engine.lifeLine())
                .build();
    }

    /** {@return a builder that starts from this scenario} */
    public ScenarioBuilder toBuilder() {
        return new ScenarioBuilder(this);
    }

    /**
     * Reads a scenario from its text.
     *
     * @param text see docs/reference/simulator.md
     * @throws ScenarioException naming the line and what was expected
     */
    public static Scenario parse(String text) {
        return new ScenarioParser().parse(text);
    }

    /** {@return the text that {@link #parse} reads} */
    @Override
    public String toString() {
        return ScenarioPrinter.of(this);
    }
}
