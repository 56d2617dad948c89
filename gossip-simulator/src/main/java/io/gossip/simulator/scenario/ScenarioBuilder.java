/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A builder for a {@link Scenario}. Most values are validated by {@link #build}.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class ScenarioBuilder {
    private String name;
    private String about = "";
    private int members = 3;
    private MemberSet seedNodes = MemberSet.of(1);
    private Duration startEvery = Duration.ofMillis(10);
    private int initialKeys = 1;
    private int initialValueBytes = 10;
    private int nodeIdBytes;
    private MutableEngineSettings engine = new MutableEngineSettings(EngineSettings.DEFAULT);
    private NetworkSettings network = NetworkSettings.DEFAULT;
    private @Nullable Duration duration;
    private boolean endsEarly = true;
    private long randomSeed = 1;
    private final List<Scenario.Step> steps = new ArrayList<>();
    private final List<Expectation> expectations = new ArrayList<>();
    private final Set<String> excused = new TreeSet<>();
    private final Set<String> excusedWhereAffected = new TreeSet<>();

    ScenarioBuilder(String name) {
        this.name = name;
    }

    ScenarioBuilder(Scenario from) {
        name = from.name();
        about = from.about();
        members = from.members();
        seedNodes = from.seedNodes();
        startEvery = from.startEvery();
        initialKeys = from.initialKeys();
        initialValueBytes = from.initialValueBytes();
        nodeIdBytes = from.nodeIdBytes();
        engine = new MutableEngineSettings(from.engine());
        network = from.network();
        duration = from.duration();
        endsEarly = from.endsEarly();
        randomSeed = from.randomSeed();
        steps.addAll(from.steps());
        expectations.addAll(from.expectations());
        excused.addAll(from.excused());
        excusedWhereAffected.addAll(from.excusedWhereAffected());
    }

    /** Sets the name, which must not contain white space. */
    public ScenarioBuilder name(String value) {
        name = value;
        return this;
    }

    /** Sets the line that says what the scenario demonstrates. */
    public ScenarioBuilder about(String value) {
        about = value.strip();
        return this;
    }

    /** Sets the number of members, from 1 to 100,000. The default is 3. */
    public ScenarioBuilder members(int value) {
        members = value;
        return this;
    }

    /** Sets the seed nodes of all members. The default is member 1. */
    public ScenarioBuilder seedNodes(MemberSet value) {
        seedNodes = value;
        return this;
    }

    /** Sets the time between the starts of two members. The default is 10 ms. */
    public ScenarioBuilder startEvery(Duration value) {
        startEvery = value;
        return this;
    }

    /**
     * Sets the keys that each member has at its start. The default is one key with a value of 10 bytes.
     *
     * @param keys the number of keys
     * @param valueBytes the size of each value
     */
    public ScenarioBuilder initialKeys(int keys, int valueBytes) {
        initialKeys = keys;
        initialValueBytes = valueBytes;
        return this;
    }

    /** Sets the length to which node ids are padded, in bytes. By default, they are not padded. */
    public ScenarioBuilder nodeIdBytes(int value) {
        nodeIdBytes = value;
        return this;
    }

    /** Replaces the whole configuration of the members. The default is {@link EngineSettings#DEFAULT}. */
    public ScenarioBuilder engine(EngineSettings value) {
        engine = new MutableEngineSettings(value);
        return this;
    }

    /** Sets the gossip interval. The default is 1 s. */
    public ScenarioBuilder interval(Duration value) {
        engine.interval = value;
        return this;
    }

    /** Sets the protocol version that starts handshakes. The default is V0. */
    public ScenarioBuilder protocol(ProtocolVersion value) {
        engine.protocol = value;
        return this;
    }

    /**
     * Configures the failure detector.
     *
     * @param phiThreshold the suspicion level above which a member is declared dead; the default is 8
     * @param initialInterval the initially assumed time between heartbeats; the default is 5 s
     */
    public ScenarioBuilder detector(double phiThreshold, Duration initialInterval) {
        engine.phiThreshold = phiThreshold;
        engine.initialInterval = initialInterval;
        return this;
    }

    /** Sets the failure detector mode. The default is {@link DetectorSettings#DEFAULT_RULE}. */
    public ScenarioBuilder detectorRule(DetectorRule value) {
        engine.detectorRule = value;
        return this;
    }

    /**
     * Sets the grace periods.
     *
     * @param tombstones how long tombstones are kept; the default is 10 minutes
     * @param deadNodes how long dead members stay listed; the default is 24 hours
     */
    public ScenarioBuilder grace(Duration tombstones, Duration deadNodes) {
        engine.tombstoneGrace = tombstones;
        engine.deadNodeGrace = deadNodes;
        return this;
    }

    /**
     * Sets the limits of every member.
     *
     * @param datagramBytes the maximum size of a sent datagram; the default is 65,507
     * @param maxMembers the maximum number of listed members; the default is 10,000
     */
    public ScenarioBuilder limits(int datagramBytes, int maxMembers) {
        engine.datagramBytes = datagramBytes;
        engine.maxMembers = maxMembers;
        return this;
    }

    /** Sets the number of live members that a member contacts per round. The default is 3. */
    public ScenarioBuilder fanout(int fanout) {
        engine.fanout = fanout;
        return this;
    }

    /** Sets the minimum time between two eager pushes of a member. Zero disables eager push. The default is 20 ms. */
    public ScenarioBuilder pushPause(Duration value) {
        engine.pushPause = value;
        return this;
    }

    /**
     * Sets the members that behave like chitchat: they have no eager push, quick start, life line or protocol V2, and
     * use its failure detector. The default is none.
     */
    public ScenarioBuilder rustLike(MemberSet value) {
        engine.rustLike = value;
        return this;
    }

    /**
     * Sets the delay until members learn through the life line that a process has ended. With zero, the default, only
     * the failure detector notices.
     */
    public ScenarioBuilder lifeLine(Duration value) {
        engine.lifeLine = value;
        return this;
    }

    /**
     * Sets whether members treat every sender as authenticated, including attackers. This disables the rules for
     * unverified senders. The default is {@code false}.
     */
    public ScenarioBuilder sealed(boolean value) {
        engine.sealed = value;
        return this;
    }

    /** Sets the state limit of each member, in bytes. The minimum is 1 MiB, and the default is 1 GiB. */
    public ScenarioBuilder stateLimit(long bytes) {
        engine.stateBytes = bytes;
        return this;
    }

    /**
     * Sets an option that has no method of its own.
     *
     * @param keyword the first word of its statement in a scenario, such as {@code quick-start}
     * @param value the rest of that statement, such as {@code off}
     */
    public ScenarioBuilder option(String keyword, String value) {
        engine.options.put(keyword, value);
        return this;
    }

    /** Changes one of the initial network settings. */
    public ScenarioBuilder network(NetworkSettings.Change change) {
        network = network.with(change);
        return this;
    }

    /** Sets a fixed duration for the run. By default, it takes as long as its actions and expectations need. */
    public ScenarioBuilder duration(Duration value) {
        duration = value;
        endsEarly = false;
        return this;
    }

    /** Sets a maximum duration. The run ends earlier if all actions and expectations are complete. */
    public ScenarioBuilder atMost(Duration value) {
        duration = value;
        endsEarly = true;
        return this;
    }

    /** Restores the default duration: the run ends when all actions and expectations are complete. */
    public ScenarioBuilder asLongAsNeeded() {
        duration = null;
        endsEarly = true;
        return this;
    }

    /** Sets the seed of all random choices. The default is 1. */
    public ScenarioBuilder randomSeed(long value) {
        randomSeed = value;
        return this;
    }

    /**
     * Adds an action.
     *
     * @param when the virtual time since the start of the run
     * @param action the action
     */
    public ScenarioBuilder at(Duration when, Action action) {
        steps.add(new Scenario.Step(when, action));
        return this;
    }

    /** Adds an expectation. */
    public ScenarioBuilder expect(Expectation expectation) {
        expectations.add(expectation);
        return this;
    }

    /**
     * Waives an invariant for all members and the whole run. Prefer {@link #excuseWhereAffected} where it applies.
     *
     * @param law the name of the invariant
     */
    public ScenarioBuilder excuse(String law) {
        excused.add(law);
        return this;
    }

    /**
     * Waives an invariant only for the members that a known limit of the protocol affects, and only while it does. The known
     * limits are forged datagrams, reused generations and datagrams that arrive after their sender was removed.
     *
     * @param invariant the name of the invariant
     * @throws ScenarioException if no known limit can violate that invariant
     */
    public ScenarioBuilder excuseWhereAffected(String invariant) {
        ScenarioValidator.requireScopable(invariant);
        excusedWhereAffected.add(invariant);
        return this;
    }

    /** Replaces the actions. */
    public ScenarioBuilder steps(List<Scenario.Step> value) {
        steps.clear();
        steps.addAll(value);
        return this;
    }

    /** Replaces the expectations. */
    public ScenarioBuilder expectations(List<Expectation> value) {
        expectations.clear();
        expectations.addAll(value);
        return this;
    }

    /**
     * Builds the scenario.
     *
     * @return an immutable scenario
     * @throws ScenarioException if a value is invalid or the values are inconsistent
     */
    public Scenario build() {
        return new Scenario(
                name,
                about,
                members,
                seedNodes,
                startEvery,
                initialKeys,
                initialValueBytes,
                nodeIdBytes,
                engine.settings(),
                network,
                duration != null ? duration : needed(),
                endsEarly,
                randomSeed,
                steps,
                expectations,
                excused,
                excusedWhereAffected);
    }

    /** Validates the engine settings and initial keys so far, and returns a validator for actions. */
    ScenarioEngineLimitsCheck engineValidator() {
        ScenarioEngineLimitsCheck rules = new ScenarioEngineLimitsCheck(engine.settings(), members, nodeIdBytes);
        rules.checkInitialKeys(initialKeys, initialValueBytes);
        return rules;
    }

    private Duration needed() {
        EngineSettings settings = engine.settings();
        Duration quiet = ScenarioValidator.end(startEvery.multipliedBy(members), settings, steps);
        Duration checked = settings.rollout()
                .map(rollout -> rollout.checkedAt(engine.interval))
                .orElse(quiet);
        return expectations.stream()
                .map(expectation -> ScenarioValidator.deadline(expectation, quiet))
                .reduce(ScenarioValidator.later(quiet, checked), ScenarioValidator::later);
    }
}
