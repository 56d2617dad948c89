/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.common.internal.lifecycle.Patience;
import io.gossip.common.internal.status.ManagerPort;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Member;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.invariant.BootstrapInvariants;
import io.gossip.explorer.invariant.ChannelInvariants;
import io.gossip.explorer.invariant.GroupInvariants;
import io.gossip.explorer.invariant.LeaseInvariants;
import io.gossip.explorer.invariant.LifeCycleInvariants;
import io.gossip.explorer.invariant.LifeCycleInvariants.Stage;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Trait;
import io.gossip.transport.GossipNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects the {@linkplain io.gossip.explorer.invariant invariants} to the processes of a run. It runs none of their tasks, and does not change the run. */
final class Monitor {
    /** A value of {@link Clients}, after the tag of its type. */
    private static final Pattern CLIENT_VALUE = Pattern.compile("s(v[0-9]+)");

    private final Cluster cluster;
    private final History history;
    private final Findings findings;
    private final boolean hasConsistentData;
    private final LeaseInvariants leases;
    private final BootstrapInvariants bootstrap;
    private final MapWatch maps;
    private final GossipWatch gossip;
    private final HoldWatch holds = new HoldWatch();
    private final Map<String, GroupInvariants> groups = new HashMap<>();
    private final Map<String, RaftWatch> watches = new HashMap<>();
    private final Map<Life, LifeCycleInvariants> lifeCycles = new HashMap<>();
    private final Map<String, Long> highestGenerations = new HashMap<>();
    private final Map<String, Long> sessionsByValue = new HashMap<>();

    Monitor(Scenario scenario, Cluster cluster, History history, Findings findings) {
        this.cluster = cluster;
        this.history = history;
        this.findings = findings;
        this.hasConsistentData = scenario.hasConsistentData();
        this.leases = new LeaseInvariants(findings, name -> group(name).hasDiverged());
        this.bootstrap = new BootstrapInvariants(findings, history.groups::containsKey, this::lostGroups);
        this.maps = new MapWatch(history, findings, scenario.has(Trait.SMALL_LIMITS));
        this.gossip = new GossipWatch(findings);
    }

    /** {@return the names of the groups in memory whose voters that still run are no majority} */
    private Set<String> lostGroups() {
        if (history.hasDisks) {
            return Set.of();
        }
        double now = cluster.now();
        return history.groups.values().stream()
                .filter(group -> !group.votersAt(now).haveMajority(voter -> voter.nodeEnded() > now))
                .map(group -> group.name)
                .collect(Collectors.toSet());
    }

    /** Follows a process that has just been started. */
    void follow(Application started) {
        lifeCycles.put(started.life(), new LifeCycleInvariants(started.life(), findings));
        if (hasConsistentData) {
            started.member().afterEachTurn(() -> awaitGroupMember(started));
        }
    }

    private void awaitGroupMember(Application application) {
        GossipNode node = application.member().node();
        if (node != null && node.group().isPresent()) {
            RaftWatch watch = new RaftWatch(
                    this, application, (RaftGroupMember) Fields.get(node.group().get(), "member"));
            watches.put(watch.name(), watch);
            application.member().afterEachTurn(watch::afterTurn);
            watch.afterTurn();
        }
    }

    /** Checks the life cycles, the gossip state and the maps of the running processes. */
    void sample(List<Application> running) {
        List<Application> withMaps = new ArrayList<>();
        for (Application application : running) {
            Member self = application.replica().listed(application.replica());
            if (self == null) {
                continue;
            }
            long generation = self.identity().generation();
            application.life().hasLowerGeneration =
                    generation < highestGenerations.merge(application.life().address, generation, Math::max);
            holds.sample(application, self.announces(ManagerPort.HELD_KEY), running);
            LifeCycleInvariants lifeCycle = lifeCycle(application);
            if (application.life().ready != History.NEVER) {
                lifeCycle.announces(stage(self));
            }
            for (Application observer : running) {
                Member listed = observer.replica().listed(application.replica());
                if (listed != null && !observer.equals(application)) {
                    lifeCycle.isJudged(
                            observer.life(),
                            listed.hasCertainlyEnded(),
                            application.replica().hasLeft());
                }
            }
            if (!application.life().isLite()) {
                withMaps.add(application);
            }
        }
        gossip.sample(running);
        maps.sample(withMaps, now());
        history.groups.forEach((name, group) -> group.hasDiverged = group(name).hasDiverged());
    }

    private static Stage stage(Member self) {
        if (self.announces(ReservedKeys.STATE)) {
            return Stage.LEFT;
        }
        if (self.announces(Patience.DRAINING_KEY)) {
            return Stage.DRAINING;
        }
        return self.announces(ManagerPort.HELD_KEY) ? Stage.HELD : Stage.SERVING;
    }

    private LifeCycleInvariants lifeCycle(Application application) {
        return Objects.requireNonNull(lifeCycles.get(application.life()));
    }

    /** Notes that a process does what one that has left must not. */
    void acts(Application application, String what) {
        lifeCycle(application).acts(application.replica().hasLeft(), what);
    }

    /** Notes an attempt of a request at its sender. */
    void submitted(ClientRequest request) {
        if (request.command() instanceof Put put && put.value() != null) {
            Matcher value = CLIENT_VALUE.matcher(put.value());
            if (value.matches()
                    && !Objects.equals(sessionsByValue.put(value.group(1), request.session()), request.session())) {
                history.submissions.put(value.group(1), now());
            }
        }
    }

    double now() {
        return cluster.now();
    }

    LeaseInvariants leases() {
        return leases;
    }

    BootstrapInvariants bootstrap() {
        return bootstrap;
    }

    GroupInvariants group(String name) {
        return groups.computeIfAbsent(
                name, first -> new GroupInvariants(name, findings, operation -> committed(name, operation)));
    }

    private void committed(String group, Object operation) {
        // The leader's own entries have no request number.
        if (operation instanceof RaftLogRequest entry
                && entry.request().number() == 0
                && entry.request().command() instanceof EndSession end) {
            leases.expired(new LeaseInvariants.Session(group, end.session()), now());
        }
    }

    /** {@return the watch of a process by its name in Raft; null before its group member has started} */
    @Nullable
    RaftWatch watch(String process) {
        return watches.get(process);
    }

    ChannelInvariants newChannel(Life sender) {
        return new ChannelInvariants(sender, history, findings);
    }

    /** {@return whether the files of a process's member have been changed behind its back} */
    boolean isTampered(Life life) {
        return history.lives.stream().anyMatch(other -> other.member == life.member && other.lostDisk != History.NEVER);
    }
}
