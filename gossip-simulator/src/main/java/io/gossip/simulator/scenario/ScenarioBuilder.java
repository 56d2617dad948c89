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

/** Collects a scenario. <b>Threads:</b> confined. */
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

    /** Another name (one word). */
    public ScenarioBuilder name(String value) {
        name = value;
        return this;
    }

    /** What the scenario proves (one line). */
    public ScenarioBuilder about(String value) {
        about = value.strip();
        return this;
    }

    /** How many members there are (1 to 100,000); default 3. */
    public ScenarioBuilder members(int value) {
        members = value;
        return this;
    }

    /** Whom all others know from the start; default member 1. */
    public ScenarioBuilder seedNodes(MemberSet value) {
        seedNodes = value;
        return this;
    }

    /** Time between the starts of two members; default 10 ms. */
    public ScenarioBuilder startEvery(Duration value) {
        startEvery = value;
        return this;
    }

    /**
     * Keys that each member has from the start; default one of 10 bytes.
     *
     * @param valueBytes length of each value
     */
    public ScenarioBuilder initialKeys(int keys, int valueBytes) {
        initialKeys = keys;
        initialValueBytes = valueBytes;
        return this;
    }

    /** Length that node ids are filled up to (bytes); default: as short as they come. */
    public ScenarioBuilder nodeIdBytes(int value) {
        nodeIdBytes = value;
        return this;
    }

    /** How members are configured; default {@link EngineSettings#DEFAULT}. */
    public ScenarioBuilder engine(EngineSettings value) {
        engine = new MutableEngineSettings(value);
        return this;
    }

    /** Time between two rounds; default 1 s. */
    public ScenarioBuilder interval(Duration value) {
        engine.interval = value;
        return this;
    }

    /** Version that opens handshakes; default V0. */
    public ScenarioBuilder protocol(ProtocolVersion value) {
        engine.protocol = value;
        return this;
    }

    /**
     * The detector.
     *
     * @param phiThreshold suspicion above which a member counts as dead
     * @param initialInterval gap assumed at first
     */
    public ScenarioBuilder detector(double phiThreshold, Duration initialInterval) {
        engine.phiThreshold = phiThreshold;
        engine.initialInterval = initialInterval;
        return this;
    }

    /** What the detector makes of its own condition; default {@link DetectorSettings#DEFAULT_RULE}. */
    public ScenarioBuilder detectorRule(DetectorRule value) {
        engine.detectorRule = value;
        return this;
    }

    /**
     * How long what is gone is remembered.
     *
     * @param tombstones grace period of deleted keys
     * @param deadNodes grace period of dead members
     */
    public ScenarioBuilder grace(Duration tombstones, Duration deadNodes) {
        engine.tombstoneGrace = tombstones;
        engine.deadNodeGrace = deadNodes;
        return this;
    }

    /**
     * Limits of every member.
     *
     * @param datagramBytes longest datagram sent
     * @param maxMembers most members listed
     */
    public ScenarioBuilder limits(int datagramBytes, int maxMembers) {
        engine.datagramBytes = datagramBytes;
        engine.maxMembers = maxMembers;
        return this;
    }

    /**
     * Rounds.
     *
     * @param fanout live members gossiped with in each
     */
    public ScenarioBuilder fanout(int fanout) {
        engine.fanout = fanout;
        return this;
    }

    /** News that is sent at once (shortest time between two pushes of a member; zero: none). */
    public ScenarioBuilder pushPause(Duration value) {
        engine.pushPause = value;
        return this;
    }

    /** Members as they were before news was sent at once. */
    public ScenarioBuilder older(MemberSet value) {
        engine.older = value;
        return this;
    }

    /** Members that behave as those of the reference do. */
    public ScenarioBuilder rustLike(MemberSet value) {
        engine.rustLike = value;
        return this;
    }

    /**
     * How soon members know that a process has ended.
     *
     * @param value after its end; zero: silence tells
     */
    public ScenarioBuilder lifeLine(Duration value) {
        engine.lifeLine = value;
        return this;
    }

    /** Whether members take every sender for one that knows their secret, attackers too: the rules for strangers are off. */
    public ScenarioBuilder sealed(boolean value) {
        engine.sealed = value;
        return this;
    }

    /** Sets the state limit of each member, in bytes; at least 1 MiB. */
    public ScenarioBuilder stateLimit(long bytes) {
        engine.stateBytes = bytes;
        return this;
    }

    /** How the network behaves from the start. */
    public ScenarioBuilder network(NetworkSettings.Change change) {
        network = network.with(change);
        return this;
    }

    /** How long the run takes; default: as long as actions and expectations need. */
    public ScenarioBuilder duration(Duration value) {
        duration = value;
        endsEarly = false;
        return this;
    }

    /** How long the run takes at most; it ends as soon as all is done and seen. */
    public ScenarioBuilder atMost(Duration value) {
        duration = value;
        endsEarly = true;
        return this;
    }

    /** Lets the run end as soon as all is done and seen, and no later than actions and expectations need. */
    public ScenarioBuilder asLongAsNeeded() {
        duration = null;
        endsEarly = true;
        return this;
    }

    /** Start value of all that is left to chance; default 1. */
    public ScenarioBuilder randomSeed(long value) {
        randomSeed = value;
        return this;
    }

    /**
     * Adds an action.
     *
     * @param when virtual time since the start
     * @param action what is done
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
     * Says that a law need not hold here.
     *
     * @param law its name
     */
    public ScenarioBuilder excuse(String law) {
        excused.add(law);
        return this;
    }

    /**
     * Waives an invariant only for the members that a known limit of the protocol affects, and only while it does. The known
     * limits are forged datagrams, reused generations and datagrams that arrive after their sender has stopped.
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
     * The scenario.
     *
     * @return an immutable scenario
     * @throws ScenarioException if the parts do not fit together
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

    /** What engines refuse, as far as the scenario is known. */
    EngineValidator engineRules() {
        EngineValidator rules = new EngineValidator(engine.settings(), members, nodeIdBytes);
        rules.checkInitialKeys(initialKeys, initialValueBytes);
        return rules;
    }

    private Duration needed() {
        Duration quiet = ScenarioValidator.end(startEvery.multipliedBy(members), steps);
        return expectations.stream()
                .map(expectation -> ScenarioValidator.deadline(expectation, quiet))
                .reduce(quiet, ScenarioValidator::later);
    }
}
