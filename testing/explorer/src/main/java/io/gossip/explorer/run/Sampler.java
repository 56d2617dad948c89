/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofMillis;

import io.gossip.explorer.history.History;
import io.gossip.junit.internal.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Records the facts that no event announces: whom each member has met, when it has left, and the Raft groups. It looks periodically, and whenever a process ends. */
final class Sampler {
    private final Simulation simulation;
    private final Cluster cluster;
    private final History history;
    private final GroupTracker groups;
    private final Monitor monitor;
    private final List<Application> followed = new ArrayList<>();

    Sampler(Simulation simulation, Cluster cluster, History history, Monitor monitor) {
        this.monitor = monitor;
        this.simulation = simulation;
        this.cluster = cluster;
        this.history = history;
        this.groups = new GroupTracker(cluster, history);
    }

    void start() {
        sample(cluster.running());
        monitor.sample(cluster.running());
        simulation.after(ofMillis(History.SAMPLE_MILLIS), this::start);
    }

    /** Follows a process that has just been started. */
    void follow(Application started) {
        monitor.follow(started);
        followed.add(started);
        started.member()
                .ended()
                .onSuccess(ended -> sample(Stream.concat(cluster.running().stream(), Stream.of(started))
                        .toList()));
    }

    private void sample(List<Application> processes) {
        if (history.ended != History.NEVER) {
            return;
        }
        for (Application application : processes) {
            if (application.life().left == History.NEVER
                    && application.replica().hasLeft()) {
                application.life().left = cluster.now();
            }
            for (Application other : processes) {
                if (!application.life().met.containsKey(other.life())
                        && application.replica().seesLive(other.replica())) {
                    application.life().met.put(other.life(), cluster.now());
                }
            }
            for (Application other : followed) {
                if (other.life().ended <= application.life().started
                        && application.replica().seesLive(other.replica())) {
                    application.life().metAfterEnd.add(other.life());
                }
            }
        }
        groups.sample(processes);
    }
}
