/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.VoterId;
import io.gossip.explorer.run.RaftProbe;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.microraft.impl.state.RaftState;
import io.microraft.report.RaftGroupMembers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One cluster with disks, whose power is cut again and again at chosen moments. After a cut of all members, only a majority of the last voters is
 * sure to return, and must serve every acknowledged write. Nothing is excused, and there is no operator.
 */
final class PowerCuts {
    /** The moment at which a cut aims. It is counted by what was in fact going on. */
    enum Moment {
        WRITES,
        CHECKPOINT,
        VOTER_CHANGE,
        LEAVE,
        START,
        REOPENING
    }

    private static final Duration RESUME_LIMIT = ofSeconds(30);
    private static final List<Integer> SIZES = List.of(2, 3, 3, 3, 3, 4, 4, 5);

    private final class Server {
        final String name;
        Host host;
        Member process;
        Supplier<Optional<RaftProbe>> probe;

        Server(String name) {
            this.name = name;
            this.host = simulation.addHost(name);
            this.process = launch(name, host);
            probe = RaftProbe.follow(process);
        }

        void start() {
            if (!runs()) {
                if (random.nextInt(4) == 0) {
                    Host next = simulation.addHost(name + "-" + ++moves);
                    host.disk().moveTo(next);
                    next.jumpClock(ofMillis(host.currentTimeMillis() - next.currentTimeMillis()));
                    host = next;
                }
                process = launch(name, host);
                probe = RaftProbe.follow(process);
            }
        }

        boolean runs() {
            return !process.hasEnded();
        }

        boolean serves() {
            return runs() && process.ready().succeeded() && !process.isStopping();
        }

        Optional<RaftProbe> replica() {
            return runs() ? probe.get() : Optional.empty();
        }

        boolean reopensLog() {
            return writesCheckpoint() && replica().isEmpty();
        }

        boolean writesCheckpoint() {
            return runs() && host.disk().files().contains("/data/raft.log.new");
        }
    }

    private final Simulation simulation;
    private final SplittableRandom random;
    private final Map<String, Integer> counts;
    private final Tolerance tolerance;
    private final Ledger ledger;
    private final int size;
    private final List<Server> servers = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private int moves;

    PowerCuts(Simulation simulation, Tolerance tolerance, Map<String, Integer> counts) {
        this.tolerance = tolerance;
        this.simulation = simulation;
        this.random = simulation.random("power cuts");
        this.counts = counts;
        this.ledger = new Ledger(simulation);
        this.size = pick(SIZES);
    }

    private Member launch(String name, Host host) {
        return host.start(tolerance
                .applyTo(new GossipNodeOptions())
                .setNodeId(name)
                .addSeedNode("members.test:7280")
                .setExpectedMembers(size)
                .setConsistentDataDir("/data"));
    }

    void run(int cuts) {
        simulation
                .nameServer()
                .put(
                        "members.test",
                        () -> those(Server::runs).stream()
                                .map(server -> server.host)
                                .toList());
        while (servers.size() < size) {
            servers.add(new Server("m" + (servers.size() + 1)));
        }
        startAll();
        for (int cut = 0; cut < cuts; cut++) {
            approach(pick(List.of(Moment.values())));
            cutAndResume();
            startAll();
            count("with a surviving lock holder", ledger.contest(pick(servers).process));
        }
        counts.merge("acknowledged operations", ledger.acknowledged(), Integer::sum);
    }

    private void approach(Moment moment) {
        for (Server server : servers) {
            if (random.nextBoolean()) {
                faults.add(server.host.disk().slow(ofMillis(random.nextLong(1, 40))));
            }
        }
        ledger.hold(pick(servers).process);
        Server one = pick(servers);
        those(Server::serves).forEach(server -> ledger.write(server.process, 12));
        sleepUpTo(40);
        switch (moment) {
            case WRITES -> {
                if (random.nextBoolean()) {
                    faults.add(simulation.network().partition(List.of(one.host)));
                }
                sleepUpTo(100);
            }
            case CHECKPOINT -> {
                simulation.runUntil(ledger.growLog(one.process)::isComplete, ofSeconds(1));
                servers.forEach(server -> server.replica().ifPresent(RaftProbe::requestSnapshot));
                ledger.write(one.process, 12);
                poll(() -> servers.stream().anyMatch(Server::writesCheckpoint));
            }
            case VOTER_CHANGE -> {
                if (size > 3 && random.nextBoolean()) {
                    one.process.kill();
                } else {
                    one.process.stop();
                }
                if (size <= 3 && random.nextBoolean()) {
                    simulation.await(one.process.ended());
                    one.start();
                }
                poll(this::areVotersChanging);
                ledger.write(pick(servers).process, 12);
            }
            case LEAVE -> {
                one.process.stop();
                pick(servers).process.stop();
                sleepUpTo(300);
            }
            case START -> { // the new process finds unflushed writes
                one.process.kill();
                one.start();
                sleepUpTo(500);
            }
            case REOPENING -> {
                Fault broken = random.nextBoolean()
                        ? one.host.disk().fill()
                        : one.host.disk().fail();
                ledger.growLog(one.process);
                poll(() -> one.replica().isEmpty());
                broken.end();
                faults.add(one.host.disk().slow(ofMillis(20)));
                ledger.write(pick(servers).process, 12);
                poll(one::reopensLog);
                sleepUpTo(random.nextBoolean() ? 1 : 400);
            }
        }
        sleepUpTo(60);
    }

    private void cutAndResume() {
        List<Server> running = those(Server::runs);
        boolean hitsAll = random.nextInt(3) > 0;
        List<Server> victims = hitsAll ? servers : shuffled().subList(0, random.nextInt(1, size));
        List<Set<String>> voters = configurations();
        count("cuts", true);
        count("of all members", hitsAll);
        count("during a checkpoint", victims.stream().anyMatch(Server::writesCheckpoint));
        count("during a reopening", victims.stream().anyMatch(Server::reopensLog));
        count("during a voter change", areVotersChanging());
        count("during a leave", running.stream().anyMatch(server -> server.process.isStopping()));
        count(
                "during a start",
                running.stream().anyMatch(server -> !server.process.ready().isComplete()));
        victims.forEach(server -> server.host.powerOff());
        faults.forEach(Fault::end);
        faults.clear();
        sleepUpTo(2_000);
        // Survivors may change the voters, so only a full outage says who the last ones are.
        if (hitsAll && !voters.isEmpty()) {
            if (random.nextInt(4) == 0) { // otherwise the wall clock alone would make the tokens grow
                servers.forEach(server -> server.host.jumpClock(Duration.ofMinutes(-1)));
            }
            simulation.timeline().note("the last voters are " + voters);
            for (Server server : shuffled()) {
                if (!voters.stream().allMatch(this::hasMajority)) {
                    server.start();
                }
            }
            count("resumed without all members", those(Server::runs).size() < size);
            audit(() -> {});
        }
    }

    private boolean hasMajority(Set<String> voters) {
        return 2
                        * those(server -> server.runs() && voters.contains(server.name))
                                .size()
                > voters.size();
    }

    private void startAll() {
        audit(() -> servers.forEach(Server::start));
    }

    /** Waits until all running members serve, and one has all data. */
    private void audit(Runnable supervisor) {
        long deadline = simulation.nowNanos() + RESUME_LIMIT.toNanos();
        for (supervisor.run(); !isAudited(); supervisor.run()) {
            assertThat(simulation.nowNanos())
                    .as("the time at which the group has not resumed")
                    .isLessThan(deadline);
            simulation.sleep(ofMillis(50));
        }
    }

    private boolean isAudited() {
        List<Server> running = those(Server::runs);
        return !running.isEmpty() && running.stream().allMatch(Server::serves) && ledger.audit(pick(running).process);
    }

    /** {@return the voters of the last committed configuration, and of all later ones in any log} */
    private List<Set<String>> configurations() {
        List<RaftState> logs = logs().toList();
        // A leader counts itself before its flush has ended, and tells the others of a commit only afterwards.
        long committed = logs.stream()
                .filter(log -> log.leaderState() == null)
                .mapToLong(log -> log.committedGroupMembers().getLogIndex())
                .max()
                .orElse(0);
        return logs.stream()
                .<RaftGroupMembers>flatMap(log -> Stream.of(log.committedGroupMembers(), log.effectiveGroupMembers()))
                .filter(members -> members.getLogIndex() >= committed)
                .map(members -> members.getVotingMembers().stream()
                        .map(voter -> ((VoterId) voter).member().split("/", 2)[0])
                        .collect(Collectors.toSet()))
                .distinct()
                .toList();
    }

    private boolean areVotersChanging() {
        return logs().anyMatch(log -> log.leaderState() != null
                && log.effectiveGroupMembers().getLogIndex()
                        > log.committedGroupMembers().getLogIndex());
    }

    private Stream<RaftState> logs() {
        return servers.stream().flatMap(server -> server.replica().stream()).map(RaftProbe::state);
    }

    private void poll(BooleanSupplier condition) {
        for (int millis = 0; millis < 2_000 && !condition.getAsBoolean(); millis += 2) {
            simulation.sleep(ofMillis(2));
        }
    }

    /** Short times are the most likely. */
    private void sleepUpTo(long millis) {
        simulation.sleep(Duration.ofNanos(random.nextLong(ofMillis(millis).toNanos() >> random.nextInt(6))));
    }

    private void count(String name, boolean applies) {
        counts.merge(name, applies ? 1 : 0, Integer::sum);
    }

    private List<Server> those(Predicate<Server> filter) {
        return servers.stream().filter(filter).toList();
    }

    private List<Server> shuffled() {
        List<Server> order = new ArrayList<>(servers);
        Collections.shuffle(order, new Random(random.nextLong()));
        return order;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
