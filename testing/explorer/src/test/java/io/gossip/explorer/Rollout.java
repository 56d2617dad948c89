/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.gossip.common.internal.status.Health;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.explorer.run.Fields;
import io.gossip.explorer.run.RaftProbe;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import io.microraft.impl.state.RaftState;
import io.microraft.report.RaftGroupMembers;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces three members gracefully at new addresses, and stops one only while all pass their probes. Nothing crashes, and
 * there is one fault. The rollout may stall until the fault ends. It must then finish without an operator, with one Raft group, with the
 * sessions from before it began, and with a counter that has never repeated a number. The exception is {@link Result#VOTERS_GIVEN_UP}.
 */
final class Rollout {
    enum Style {
        STOP_FIRST,
        SURGE,
        /** A surge that does not wait for the stopped process to end, as in a Kubernetes Deployment. */
        OVERLAP
    }

    /** A fault and its victim. NEXT and OTHER are the members that stay in this step. MUTE loses only what the member sends. */
    enum Kind {
        CUT_LEAVING,
        CUT_NEXT,
        CUT_OTHER,
        CUT_NEW,
        CUT_OLD_FROM_NEW,
        MUTE_OTHER,
        PAUSE_LEAVING,
        PAUSE_OTHER,
        /** The network works, and only the new members' {@linkplain #withChange settings} may be wrong. */
        NONE
    }

    /** What the platform waits for. */
    enum Probe {
        HEALTH_CHECK,
        /** A port that the application opens when {@code buildClustered()} has completed. */
        PORT
    }

    /** The settings of all members, the platform's probe, and the number of lite members. */
    record Setup(StartHold hold, Probe probe, int workers) {}

    enum Moment {
        BEFORE_STOP,
        DURING_STOP,
        BEFORE_START,
        DURING_START
    }

    enum Result {
        PASSED,
        /** A member that serves still has the data. */
        STALLED,
        /** Some members have the sessions, and others do not. */
        SESSIONS_MISSING,
        SESSIONS_LOST,
        SECOND_GROUP,
        /** One lineage of groups has given a number twice. */
        NUMBER_REPEATED,
        QUORUM_LOST,
        /** The group is lost, and at most followed by another, after a member has started while the fault had separated it from half or more of the voters for 35 s. That is a known limit. */
        VOTERS_GIVEN_UP
    }

    /** The fault begins at a moment of the replacement {@code step}, which counts from 0, and lasts {@code seconds}. */
    record Plan(int number, Style style, Kind kind, Moment moment, int step, int seconds) {}

    static final int MEMBERS = 3;

    private static final String SESSION_MAP = "vertx-web.sessions";
    private static final int SESSIONS = 10;
    private static final int PROBES_PER_SECOND = 4;

    /** The manual's {@code terminationGracePeriodSeconds}. */
    private static final Duration GRACE_PERIOD = ofSeconds(80);

    private final Simulation simulation;
    private final Plan plan;
    private final Setup setup;
    private UnaryOperator<GossipNodeOptions> change = UnaryOperator.identity();

    /** Lite members, which stay. In a partition between the old and the new hosts, every second one is on each side. */
    private final List<Member> workers = new ArrayList<>();

    /** The old ones, and then the new ones. */
    private final List<Host> hosts = new ArrayList<>();

    private final List<Member> members = new ArrayList<>();
    private final Set<Member> terminating = new HashSet<>();
    private final Map<Member, RaftGroupMember> groupMembers = new HashMap<>();
    private final Map<String, Host> hostsByRaftName = new HashMap<>();
    private final Map<Member, Supplier<Optional<RaftProbe>>> replicas = new LinkedHashMap<>();
    private final Map<String, Set<Long>> numbersByLineage = new HashMap<>();
    private final Set<String> lineages = new HashSet<>();

    /** The lineages that members have found working, with an entry for each change. */
    private final List<String> working = new ArrayList<>();

    /** The hosts that the fault separates from all others. */
    private final Set<Host> separated = new HashSet<>();

    private @Nullable Member paused;
    private boolean hasRepeated;
    private boolean isFaultLong;
    private boolean hasFaultEnded;
    private boolean hasStartedWithoutQuorum;

    Rollout(Simulation simulation, Plan plan, Setup setup) {
        this.simulation = simulation;
        this.plan = plan;
        this.setup = setup;
    }

    /** Gives the new members other settings. */
    Rollout withChange(UnaryOperator<GossipNodeOptions> settings) {
        change = settings;
        return this;
    }

    Result run() {
        startOldMembers();
        load(0);
        for (int step = 0; step < MEMBERS; step++) {
            if (plan.style != Style.STOP_FIRST) {
                start(step);
            }
            if (!awaitReady()) {
                return judgeStall(members.get(MEMBERS - 1));
            }
            stop(step);
            if (plan.style == Style.STOP_FIRST) {
                start(step);
            }
        }
        simulation.await(() -> hasFaultEnded && terminating.stream().allMatch(Member::hasEnded));
        return awaitReady() ? awaitRecovery() : judgeStall(members.get(MEMBERS));
    }

    private Result judgeStall(Member serving) {
        Result result = judge(List.of(serving), List.of());
        return result == Result.PASSED ? Result.STALLED : result;
    }

    private void startOldMembers() {
        for (int i = 0; i < 2 * MEMBERS; i++) {
            hosts.add(simulation.addHost((i < MEMBERS ? "old-" : "new-") + i % MEMBERS));
        }
        simulation
                .nameServer()
                .put(
                        "members.test",
                        () -> Stream.concat(members.stream(), workers.stream())
                                .filter(member -> !member.hasEnded())
                                .map(Member::host)
                                .toList());
        hosts.subList(0, MEMBERS).forEach(host -> members.add(launch(host)));
        for (int i = 0; i < setup.workers; i++) {
            workers.add(follow(simulation.addHost("worker-" + i).start(options().setLiteMember(true))));
        }
        simulation.sleep(ofSeconds(8));
        Member first = members.get(0);
        for (int i = 0; i < SESSIONS; i++) {
            String key = "s" + i;
            simulation.await(takeNumber(first));
            simulation.await(first.call(
                    vertx -> vertx.sharedData().getAsyncMap(SESSION_MAP).compose(map -> map.put(key, "user"))));
        }
    }

    private Member launch(Host host) {
        Member member = follow(host.start(hosts.indexOf(host) < MEMBERS ? options() : change.apply(options())));
        replicas.put(member, RaftProbe.follow(member));
        member.ready().onSuccess(ready -> {
            if (isFaultLong && !hasFaultEnded && lineages.size() == 1) {
                hasStartedWithoutQuorum |= isSeparatedFromQuorum(host, RaftState::committedGroupMembers)
                        || isSeparatedFromQuorum(host, RaftState::effectiveGroupMembers);
            }
        });
        return member;
    }

    private Member follow(Member member) {
        member.ready()
                .onSuccess(ready -> Objects.requireNonNull(member.node())
                        .group()
                        .ifPresent(data -> {
                            RaftGroupMember groupMember = (RaftGroupMember) Fields.get(data, "member");
                            groupMembers.put(member, groupMember);
                            hostsByRaftName.put(Fields.get(groupMember, "self").toString(), member.host());
                        }));
        return member;
    }

    /** {@return whether the fault separates a host from half or more of the voters, by the newest configuration in the running members' logs} */
    private boolean isSeparatedFromQuorum(Host host, Function<RaftState, RaftGroupMembers> configuration) {
        return replicas.entrySet().stream()
                .filter(replica -> !replica.getKey().hasEnded())
                .flatMap(replica -> replica.getValue().get().stream())
                .map(replica -> configuration.apply(replica.state()))
                .max(Comparator.comparingLong(RaftGroupMembers::getLogIndex))
                .map(RaftGroupMembers::getVotingMembers)
                .filter(voters -> 2
                                * voters.stream()
                                        .filter(voter -> areSeparated(host, (VoterId) voter))
                                        .count()
                        >= voters.size())
                .isPresent();
    }

    private boolean areSeparated(Host host, VoterId voter) {
        Host other = hostsByRaftName.get(voter.member());
        return other != null && separated.contains(host) != separated.contains(other);
    }

    private GossipNodeOptions options() {
        return new GossipNodeOptions()
                .setStartHold(setup.hold)
                .setExpectedMembers(MEMBERS)
                .addSeedNode("members.test:7280");
    }

    private void start(int step) {
        if (isDue(step, Moment.BEFORE_START)) {
            beginFault();
        }
        simulation.sleep(randomMillis("boot" + step, 3_000));
        if (isDue(step, Moment.DURING_START)) {
            simulation.after(randomMillis("moment", 60), this::beginFault);
        }
        members.add(launch(hosts.get(MEMBERS + step)));
    }

    private void stop(int step) {
        if (isDue(step, Moment.BEFORE_STOP)) {
            beginFault();
            simulation.sleep(randomMillis("lead", 3_000)); // a platform's probes are that late
        }
        if (isDue(step, Moment.DURING_STOP)) {
            simulation.after(randomMillis("moment", 150), this::beginFault);
        }
        Member old = members.get(step);
        terminating.add(old);
        simulation.after(Duration.ZERO, old::stop);
        simulation.after(GRACE_PERIOD, old::kill);
        if (plan.style != Style.OVERLAP) {
            simulation.await(old.ended());
        }
    }

    /** A process whose start has failed is started again. */
    private boolean awaitReady() {
        for (int probe = 0; probe < PROBES_PER_SECOND * (plan.seconds + 120); probe++) {
            members.replaceAll(member -> member.ready().failed() ? launch(member.host()) : member);
            if (members.stream().allMatch(member -> terminating.contains(member) || isReady(member))) {
                return true;
            }
            simulation.sleep(ofSeconds(1).dividedBy(PROBES_PER_SECOND));
        }
        return false;
    }

    private boolean isReady(Member member) {
        return member.ready().succeeded()
                && !member.equals(paused)
                && (setup.probe == Probe.PORT
                        || Health.isReady(Health.problems(Objects.requireNonNull(member.node()))));
    }

    private boolean isDue(int step, Moment moment) {
        return plan.step == step && plan.moment == moment;
    }

    private Duration randomMillis(String purpose, int bound) {
        return ofMillis(simulation.random(purpose).nextInt(bound));
    }

    private void beginFault() {
        int leaving = plan.step;
        List<Fault> parts = switch (plan.kind) {
            case CUT_LEAVING -> cutOff(List.of(hosts.get(leaving)));
            case CUT_NEXT -> cutOff(List.of(hosts.get(leaving + 1)));
            case CUT_OTHER -> cutOff(List.of(hosts.get(leaving + 2)));
            case CUT_NEW -> cutOff(List.of(hosts.get(leaving + MEMBERS)));
            case CUT_OLD_FROM_NEW -> cutOff(oldSide());
            case MUTE_OTHER -> mute(hosts.get(leaving + 2));
            case PAUSE_LEAVING -> pause(members.get(leaving));
            case PAUSE_OTHER -> pause(members.get(leaving + 2));
            case NONE -> List.of();
        };
        simulation.after(ofSeconds(35), () -> isFaultLong = true);
        simulation.after(ofSeconds(plan.seconds), () -> {
            parts.forEach(Fault::end);
            paused = null;
            hasFaultEnded = true;
        });
    }

    private List<Host> oldSide() {
        List<Host> side = new ArrayList<>(hosts.subList(0, MEMBERS));
        for (int i = 0; i < workers.size(); i += 2) {
            side.add(workers.get(i).host());
        }
        return side;
    }

    private List<Fault> cutOff(List<Host> side) {
        separated.addAll(side);
        return List.of(simulation.network().partition(side));
    }

    private List<Fault> mute(Host victim) {
        separated.add(victim);
        return Stream.concat(hosts.stream(), workers.stream().map(Member::host))
                .filter(other -> !other.equals(victim))
                .map(other -> simulation.network().cut(victim, other))
                .toList();
    }

    private List<Fault> pause(Member victim) {
        paused = victim;
        if (victim.hasEnded()) {
            return List.of();
        }
        separated.add(victim.host());
        return List.of(victim.pause());
    }

    /** Once a second, one of the members takes a number and names its group. */
    private void load(int turn) {
        Member member = members.get(turn % members.size());
        if (!member.isStopping()) {
            takeNumber(member);
            member.call(vertx -> ConsistentData.of(vertx).status()).onSuccess(status -> {
                String group = status.group();
                if (group != null) {
                    String lineage = lineage(group);
                    lineages.add(lineage);
                    if (status.trouble() == null
                            && (working.isEmpty() || !working.getLast().equals(lineage))) {
                        working.add(lineage);
                    }
                }
            });
        }
        if (!workers.isEmpty()) {
            takeNumber(workers.get(turn % workers.size()));
        }
        simulation.after(ofSeconds(1), () -> load(turn + 1));
    }

    private Future<Long> takeNumber(Member member) {
        return member.call(vertx -> vertx.sharedData().getCounter("invoice").compose(Counter::incrementAndGet))
                .onSuccess(number -> record(member, number));
    }

    private void record(Member member, long number) {
        String lineage = lineage(String.valueOf(
                Objects.requireNonNull(groupMembers.get(member)).view().group()));
        lineages.add(lineage);
        hasRepeated |= !numbersByLineage
                .computeIfAbsent(lineage, first -> new HashSet<>())
                .add(number);
    }

    private static String lineage(String group) {
        return group.substring(group.lastIndexOf('-') + 1);
    }

    private Result awaitRecovery() {
        Result result = Result.STALLED;
        for (int attempt = 0; attempt < 12 && result != Result.PASSED; attempt++) {
            simulation.sleep(ofSeconds(3));
            result = judge(members.subList(MEMBERS, 2 * MEMBERS), workers);
        }
        return result;
    }

    private Result judge(List<Member> data, List<Member> lite) {
        int complete = 0;
        for (Member member : data) {
            int sessions = simulation.await(member.call(
                    vertx -> vertx.sharedData().getAsyncMap(SESSION_MAP).compose(AsyncMap::size)));
            complete += sessions == SESSIONS ? 1 : 0;
        }
        if (complete < data.size()) {
            return complete == 0 ? Result.SESSIONS_LOST : Result.SESSIONS_MISSING;
        }
        for (Member member : Stream.concat(data.stream(), lite.stream()).toList()) {
            Future<Long> number = takeNumber(member);
            simulation.await(number::isComplete);
            if (hasRepeated) {
                return Result.NUMBER_REPEATED;
            } else if (lineages.size() > 1) {
                boolean isSuccessor = lineages.size() == 2 && working.size() <= 2;
                return hasStartedWithoutQuorum && isSuccessor ? Result.VOTERS_GIVEN_UP : Result.SECOND_GROUP;
            } else if (number.failed()) {
                return hasStartedWithoutQuorum ? Result.VOTERS_GIVEN_UP : Result.QUORUM_LOST;
            }
        }
        return Result.PASSED;
    }
}
