/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Drives the applications of a scenario with verticles.
 *
 * <p><b>Design.</b> There are two kinds of promise. A reader agrees with its own member under any fault, so each {@link Site} compares its readers with the
 * engine's {@link Truth} during the run. Whether a member lists another's offer, and whether a call may fail, depends on the faults. So offers, lookups
 * and calls go into the history, and are judged afterwards.
 */
public final class Workload {
    private static final long RUSH_MILLIS = 500;

    /** The HTTP readers beside a member, which outlast its processes. */
    record Sidecar(List<Poller> pollers, EventReader events) {}

    /** The process that has accepted a connection. */
    record Server(Life life, double since) {}

    final History history;
    final Findings findings;
    final Map<NodeIdentity, Life> lives = new HashMap<>();

    private final Simulation simulation;
    private final SplittableRandom random;
    private final List<Site> sites = new ArrayList<>();
    private final Map<Integer, Sidecar> sidecars = new HashMap<>();
    private final Map<String, Server> servers = new HashMap<>();
    private final Map<String, Host> hosts = new HashMap<>();
    private double lastEvent;
    private int rounds;
    private boolean isOver;
    private boolean isSettled;

    public Workload(Simulation simulation, History history, Findings findings) {
        this.simulation = simulation;
        this.history = history;
        this.findings = findings;
        random = simulation.random("verticles");
    }

    /** Deploys the application in a process whose Vert.x has started, and returns its node. */
    public Future<GossipNode> deploy(Member member, Life life) {
        hosts.put(life.address, member.host());
        Sidecar sidecar = sidecars.computeIfAbsent(
                life.member,
                first -> new Sidecar(
                        Route.ALL.stream()
                                .filter(route -> random.nextInt(4) == 0)
                                .map(Poller::new)
                                .toList(),
                        new EventReader()));
        Site site = new Site(this, member, life, sidecar, simulation.random("site " + life));
        return member.call(site::deploy).onSuccess(node -> {
            sites.add(site);
            rush();
        });
    }

    /** Takes note of an event, after which calls are frequent for a moment. All steps become rarer while nothing happens. */
    public void rush() {
        lastEvent = now();
        schedule(++rounds);
    }

    private void schedule(int round) {
        double calm = now() - lastEvent;
        boolean isRush = calm < RUSH_MILLIS;
        simulation.after(Duration.ofMillis(random.nextLong(1, isRush ? 80 : Math.max(300, (long) calm / 20))), () -> {
            sites.removeIf(site -> !site.isRunning());
            if (round == rounds && !isOver && !sites.isEmpty()) {
                Site site = sites.get(random.nextInt(sites.size()));
                site.run(
                        switch (random.nextInt(isRush ? 12 : 4)) {
                            case 0 -> site::operate;
                            case 1 -> site::look;
                            default -> site::call;
                        });
                schedule(round);
            }
        });
    }

    /** Ends the changes in a cluster that has settled, and judges every reader and every list of providers once more. */
    public void audit() {
        isOver = true; // also for a later event, such as the end of a dead process's pause
        simulation.sleep(Duration.ofMillis(Checker.SETTLE_MILLIS));
        isSettled = true;
        sites.forEach(site -> site.run(site::look));
        simulation.sleep(Duration.ofMillis(2 * Comparison.LOOKS * Comparison.GAP_MILLIS));
    }

    boolean isSettled() {
        return isSettled;
    }

    /** {@return the other end of a client's connection, which may be an earlier process at that address} The kernel forgets a connection at its reset. */
    Server serverOf(Host client, HttpConnection connection) {
        String address = connection.remoteAddress().hostAddress();
        return servers.computeIfAbsent(connection.localAddress() + " " + connection.remoteAddress(), first -> {
            double opened =
                    simulation
                            .network()
                            .connections(client, Objects.requireNonNull(hosts.get(address)), Port.BUS)
                            .stream()
                            .filter(open -> open.clientPort()
                                    == connection.localAddress().port())
                            .mapToDouble(open -> open.openedNanos() / 1e6)
                            .findFirst()
                            .orElse(now());
            return new Server(
                    history.lives.stream()
                            .filter(life -> life.address.equals(address) && life.started <= opened)
                            .reduce((earlier, later) -> later)
                            .orElseThrow(),
                    opened);
        });
    }

    void note(String text) {
        simulation.timeline().note(text);
    }

    double now() {
        return simulation.nowNanos() / 1e6;
    }
}
