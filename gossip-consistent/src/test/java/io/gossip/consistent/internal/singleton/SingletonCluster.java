/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.singleton;

import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.TestSettings;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.transport.internal.node.SingletonCandidateAnnouncement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Singletons on the members of a {@link SimulatedWorld}. It records every instance, and checks exclusion whenever one starts. */
@SuppressWarnings("FutureReturnValueIgnored") // callbacks record events
final class SingletonCluster {
    static final long LEASE_MILLIS = 5_000;
    static final SingletonStopTimeouts LIMITS =
            new SingletonStopTimeouts(10_000, SingletonStopTimeouts.defaultMarginMillis(LEASE_MILLIS), 60_000);

    final SimulatedWorld world;
    final List<Run> runs = new ArrayList<>();
    final List<String> violations = new ArrayList<>();
    private final List<String> names;
    private final Map<Machine, Host> hosts = new LinkedHashMap<>();
    private int generation;

    /** While it is set, views are not updated: no failure is detected. */
    boolean isGossipStalled;

    SingletonCluster(long randomSeed, int members, List<String> names) {
        this.world = new SimulatedWorld(randomSeed, TestSettings.of(members, LEASE_MILLIS, 1_000));
        this.names = names;
        for (int i = 0; i < members; i++) {
            start();
        }
    }

    final class Host {
        final Machine machine;
        final SingletonCandidacyManager candidacyManager;
        private final Map<String, SingletonCandidateAnnouncement> keys = new TreeMap<>();
        long stopMillis = LIMITS.marginMillis();
        boolean failsToStart;

        /** How long an instance runs before it undeploys itself; 0 for never. */
        long quitMillis;

        private long thawNanos = Long.MIN_VALUE;

        Host(Machine machine, NodeIdentity identity) {
            this.machine = machine;
            this.candidacyManager = new SingletonCandidacyManager(identity, machine.member, machine, (name, value) -> {
                keys.remove(name);
                value.flatMap(text ->
                                SingletonCandidateAnnouncement.read(identity, ReservedKeys.SINGLETONS + name, text))
                        .ifPresent(key -> keys.put(name, key));
            });
        }

        private void gossip() {
            machine.setTimer(world.random.nextLong(20, 200), this::gossip);
            if (!isGossipStalled) {
                candidacyManager.update(hosts().stream()
                        .flatMap(host -> host.keys.values().stream())
                        .toList());
            }
        }

        void freeze(long millis) {
            thawNanos = machine.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
            world.freeze(machine, millis);
        }

        CompletableFuture<Void> shutDown() {
            return candidacyManager
                    .close()
                    .thenCompose(stopped -> machine.member.leave())
                    .thenRun(() -> world.kill(machine));
        }

        long load() {
            return running().stream().filter(run -> run.host == this).count();
        }
    }

    final class Run implements SingletonInstance {
        final String name;
        final Host host;
        final long token;
        final long startNanos;
        long endNanos;
        boolean isStopping;
        boolean isAbandoned;
        private final CompletableFuture<Void> started = new CompletableFuture<>();
        private final CompletableFuture<Void> stopping = new CompletableFuture<>();
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        Run(String name, Host host, long token) {
            this.name = name;
            this.host = host;
            this.token = token;
            this.startNanos = host.machine.nanoTime();
            runs.stream()
                    .filter(other -> other.name.equals(name) && other.isRunning())
                    .forEach(this::checkOverlap);
            runs.add(this);
            host.machine.setTimer(5, host.failsToStart ? this::end : () -> started.complete(null));
            if (host.quitMillis > 0) {
                host.machine.setTimer(host.quitMillis, () -> stopping.complete(null));
            }
        }

        private void checkOverlap(Run other) {
            Run stale = other.token < token ? other : this;
            // A frozen member stops when it resumes, which takes the margin.
            boolean wasFrozen =
                    stale.host.thawNanos > startNanos - TimeUnit.MILLISECONDS.toNanos(LIMITS.marginMillis() + 200);
            if (other.token == token || !wasFrozen) {
                violations.add(name + " started on " + host.machine.name + " with token " + token + " while it ran on "
                        + other.host.machine.name + " with token " + other.token);
            }
        }

        boolean isRunning() {
            return !ended.isDone() && !host.machine.isKilled();
        }

        private void end() {
            endNanos = host.machine.nanoTime();
            ended.complete(null);
        }

        @Override
        public CompletableFuture<Void> started() {
            return started;
        }

        @Override
        public CompletableFuture<Void> stopping() {
            return stopping;
        }

        @Override
        public CompletableFuture<Void> expiring() {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Void> overdue() {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Void> ended() {
            return ended;
        }

        @Override
        public CompletableFuture<Void> probe() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void stop() {
            isStopping = true;
            host.machine.setTimer(host.stopMillis, this::end);
        }

        @Override
        public void abandon() {
            isAbandoned = true; // it goes on running
        }

        @Override
        public String toString() {
            return name + " on " + host.machine.name + " from " + TimeUnit.NANOSECONDS.toMillis(startNanos) + " ms";
        }
    }

    Host start() {
        generation++;
        Machine machine = world.start("m" + generation);
        Host host = new Host(
                machine, new NodeIdentity(machine.name, generation, GossipAddress.parse("127.0.0.1:" + generation)));
        hosts.put(machine, host);
        names.forEach(name -> host.candidacyManager.add(name, LIMITS, token -> new Run(name, host, token)));
        host.gossip();
        return host;
    }

    List<Host> hosts() {
        return hosts.values().stream().filter(host -> !host.machine.isKilled()).toList();
    }

    Host leader() {
        return Objects.requireNonNull(hosts.get(world.leader()));
    }

    List<Run> running() {
        return runs.stream().filter(Run::isRunning).toList();
    }

    Run last() {
        return runs.get(runs.size() - 1);
    }
}
