/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofMillis;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Probe;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Probes the health of each process, as a platform and its load balancer do, and records the answers. */
final class Prober {
    private static final Duration INTERVAL = ofMillis(250);

    /** A process that does not answer counts as ready for this long. */
    private static final long TIMEOUT_MILLIS = 3_000;

    private final Simulation simulation;
    private final Cluster cluster;
    private final History history;
    private final Map<Life, Probe> latest = new HashMap<>();

    Prober(Simulation simulation, Cluster cluster, History history) {
        this.simulation = simulation;
        this.cluster = cluster;
        this.history = history;
    }

    void follow(Application started) {
        started.member()
                .ready()
                .onSuccess(ready ->
                        probe(started, Objects.requireNonNull(started.member().node())));
        if (history.isOrdinary) {
            watchStart(started);
        }
    }

    /** A held data member runs no application yet, so the checkers would otherwise miss a hold that outlasts its cause. */
    private void watchStart(Application application) {
        if (application.isStartHeld()) {
            history.probes.add(
                    new Probe(application.life(), cluster.now(), false, false, true, List.of(Kind.START_HELD.label())));
        }
        if (!application.member().ready().isComplete()) {
            simulation.after(INTERVAL, () -> watchStart(application));
        }
    }

    /** {@return whether a process gets requests, and lets a rollout go on} Only an ordinary scenario looks at readiness for that. */
    boolean isInService(Application application) {
        Probe probe = latest.get(application.life());
        boolean isReady = probe != null && probe.isReady() && cluster.now() - probe.time() <= TIMEOUT_MILLIS;
        return application.isServing() && (isReady || !history.isOrdinary);
    }

    void probe(Application application, GossipNode node) {
        Life life = application.life();
        application
                .member()
                .call(vertx -> Future.succeededFuture(Health.problems(node)))
                .onSuccess(problems -> {
                    Probe probe = new Probe(
                            life,
                            cluster.now(),
                            application.isNodeClosed(),
                            Health.isReady(problems),
                            Health.isAlive(problems),
                            problems.stream()
                                    .map(problem -> problem.kind().label())
                                    .toList());
                    history.probes.add(probe);
                    if (probe.isReady()) {
                        application.passReadiness();
                    }
                    Probe previous = latest.put(life, probe);
                    if (previous == null || previous.isReady() != probe.isReady()) {
                        simulation
                                .timeline()
                                .note(life + (probe.isReady() ? " passes" : " fails") + " readiness "
                                        + probe.problems());
                    }
                    simulation.after(INTERVAL, () -> {
                        if (!application.member().isStopping()) {
                            probe(application, node);
                        }
                    });
                })
                .onFailure(failure -> {
                    if (life.leaving == History.NEVER && !application.member().hasEnded()) {
                        history.bugs.add(new History.Bug(life, life + " could not list its problems: " + failure));
                    }
                });
    }
}
