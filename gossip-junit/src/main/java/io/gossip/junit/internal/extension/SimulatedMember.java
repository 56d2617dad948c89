/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.common.internal.status.Health;
import io.gossip.junit.Fault;
import io.gossip.junit.TestDisk;
import io.gossip.junit.TestMember;
import io.gossip.junit.internal.extension.SimulatedCluster.Deployment;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.GossipNode;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A host, and the latest of the processes that have run on it. */
final class SimulatedMember implements TestMember {
    private final SimulatedCluster cluster;
    private final String name;
    private final boolean isLite;
    private Host host;
    private int moves;
    private Member process;

    /** The start of the current process with its deployments, or of the next one if a restart waits for a stop. */
    private Future<Void> started;

    /** The process that a restart waits for. */
    private @Nullable Member replaced;

    SimulatedMember(SimulatedCluster cluster, Host host, boolean isLite) {
        this.cluster = cluster;
        this.host = host;
        this.name = host.toString();
        this.isLite = isLite;
        this.process = cluster.launch(name, host, isLite);
        this.started = deployWhenReady();
    }

    private Future<Void> deployWhenReady() {
        return process.ready().compose(ready -> deployRest(new ArrayList<>()));
    }

    /** Follows the deployments that are added or removed meanwhile. */
    private Future<Void> deployRest(List<Deployment> done) {
        for (Deployment next : cluster.deployments()) {
            if (!done.contains(next)) {
                done.add(next);
                return deploy(next).compose(deployed -> deployRest(done));
            }
        }
        return Future.succeededFuture();
    }

    Future<String> deploy(Deployment deployment) {
        return process.call(
                vertx -> vertx.deployVerticle(() -> deployment.verticle().apply(this), deployment.options()));
    }

    Host host() {
        return host;
    }

    Future<Void> started() {
        return started;
    }

    boolean hasProcess() {
        return !process.hasEnded();
    }

    /** {@return why the member is held; empty if it is not} */
    Optional<String> holdReason() {
        return Optional.ofNullable(process.node()).filter(node -> hasProcess()).flatMap(Health::holdReason);
    }

    /** {@return whether the process takes part in the cluster} Without a cluster manager, that needs a {@code GossipVerticle}. */
    boolean takesPart() {
        return hasProcess() && (cluster.plan().hasManager() || process.node() != null);
    }

    /** {@return whether this member reaches that many members, including itself} */
    boolean sees(long members) {
        if (cluster.plan().hasManager()) {
            return process.reachable().size() == members;
        }
        GossipNode node = process.node();
        return node != null
                && NodeInternals.of(node)
                                .members()
                                .others(true)
                                .filter(other -> other.isLive())
                                .count()
                        == members - 1;
    }

    /** {@return empty without consistent data} */
    Optional<Future<GroupStatus>> groupStatus() {
        return Optional.ofNullable(process.node())
                .flatMap(GossipNode::group)
                .map((GroupPart group) -> process.call(vertx -> group.status()));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String address() {
        return host.address();
    }

    @Override
    public boolean isLite() {
        return isLite;
    }

    @Override
    public boolean isRunning() {
        return started.succeeded() && hasProcess() && !process.isStopping();
    }

    @Override
    public boolean isReady() {
        GossipNode node = current().node();
        boolean hasJoined = cluster.plan().hasManager()
                || process.verticle()
                        .filter(member -> member.firstView().succeeded())
                        .isPresent();
        return isRunning() && !process.isPaused() && hasJoined && node != null && Health.isReady(Health.problems(node));
    }

    @Override
    public Vertx vertx() {
        Vertx vertx = current().vertx();
        if (vertx == null || !hasProcess()) {
            throw new IllegalStateException(name()
                    + (hasProcess() ? " is still starting. Wait for the future of restart()" : " has ended")
                    + ". Choose a member for which isRunning() is true");
        }
        return vertx;
    }

    @Override
    public GossipClusterManager manager() {
        cluster.requireManager("manager()");
        return GossipClusterManager.of(vertx());
    }

    @Override
    public Future<Void> stop() {
        return current().stop();
    }

    @Override
    public void kill() {
        current().kill();
    }

    @Override
    public void powerOff() {
        current().host().powerOff();
    }

    @Override
    public TestDisk disk() {
        return new MemberDisk(cluster, this);
    }

    @Override
    public void moveToNewHost() {
        Host next = cluster.simulation().addHost(name + "." + ++moves);
        host.disk().moveTo(next);
        host = next;
        cluster.simulation().nameServer().publish(name, next);
    }

    @Override
    public Future<Void> restart() {
        if (!current().equals(replaced)) {
            replaced = process;
            Promise<Void> next = Promise.promise();
            started = next.future();
            // As an event of its own, so that no process starts when the end of the simulation kills this one.
            stop().onComplete(ended -> cluster.simulation().after(Duration.ZERO, () -> {
                process = cluster.launch(name, host, isLite);
                deployWhenReady().onComplete(next);
            }));
        }
        return started;
    }

    @Override
    public Fault pause() {
        return cluster.track(current().pause());
    }

    @Override
    public Fault losePackets(int percent) {
        return cluster.track(cluster.simulation().network().lose(host, percent));
    }

    @Override
    public Fault delayPackets(Duration latency) {
        return cluster.track(cluster.simulation().network().delay(host, latency));
    }

    private Member current() {
        cluster.simulation(); // rejects other threads
        return process;
    }

    @Override
    public String toString() {
        return name();
    }
}
