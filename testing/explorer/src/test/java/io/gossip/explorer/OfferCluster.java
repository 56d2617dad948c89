/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Simulated processes with a {@link GossipVerticle}. The first host is the seed node. */
final class OfferCluster {
    enum Kind {
        VERTICLE,
        MANAGER,
        LITE
    }

    final Simulation simulation;
    private final List<Host> hosts = new ArrayList<>();
    private final Map<Member, String> verticles = new HashMap<>();

    OfferCluster(Simulation simulation) {
        this.simulation = simulation;
    }

    static void run(Consumer<OfferCluster> test) {
        Simulation.run(1, simulation -> test.accept(new OfferCluster(simulation)));
    }

    Host host() {
        Host host = simulation.addHost("host" + hosts.size());
        hosts.add(host);
        return host;
    }

    GossipOptions options(Host host) {
        return new GossipOptions()
                .setNode(new GossipNodeOptions()
                        .setNodeId(host.toString())
                        .setListenAddress(host.gossipAddress())
                        .addSeedNode(hosts.get(0).gossipAddress()));
    }

    Member add() {
        return add(Kind.VERTICLE, node -> {});
    }

    /** Starts a member, and lets the others meet it. */
    Member add(Kind kind, Consumer<GossipNodeOptions> setup) {
        Host host = host();
        GossipOptions options = options(host);
        setup.accept(options.getNode().setLiteMember(kind == Kind.LITE));
        Member member = kind == Kind.VERTICLE
                ? start(host.startVertx(), options)
                : start(host.start(options.getNode()), new GossipOptions().setUseManagerNode(true));
        sleep(3_000);
        return member;
    }

    Member start(Member process, GossipOptions options) {
        simulation.await(process.ready());
        verticles.put(process, deploy(process, new GossipVerticle(options)));
        return process;
    }

    Future<Void> undeployMember(Member member) {
        return member.call(vertx -> vertx.undeploy(verticles.get(member)));
    }

    String deploy(Member member, Deployable verticle) {
        return call(member, vertx -> vertx.deployVerticle(verticle));
    }

    <T> T call(Member member, Function<Vertx, Future<T>> code) {
        return simulation.await(member.call(code));
    }

    Throwable failure(Member member, Function<Vertx, Future<?>> code) {
        Future<?> result = member.call(vertx -> code.apply(vertx).mapEmpty());
        simulation.await(result::isComplete);
        assertThat(result.failed()).as("failed").isTrue();
        return result.cause();
    }

    Offer offer(Member member, String name, int port, OfferOptions options) {
        Offer offer = call(member, vertx -> registry(member).offer(name, port, options));
        sleep(100);
        return offer;
    }

    void sleep(long millis) {
        simulation.sleep(Duration.ofMillis(millis));
    }

    /** {@return the virtual time until a future succeeds} */
    long millisUntil(Future<?> end) {
        long start = simulation.nowNanos();
        simulation.await(end);
        return TimeUnit.NANOSECONDS.toMillis(simulation.nowNanos() - start);
    }

    String log() {
        return simulation.timeline().toString();
    }

    static ServiceRegistry registry(Member member) {
        return ServiceRegistry.create(Objects.requireNonNull(member.vertx()));
    }

    static GossipService service(Member member) {
        return GossipService.create(Objects.requireNonNull(member.vertx()), "gossip");
    }

    static Discovery discovery(Member member) {
        return Discovery.of(Objects.requireNonNull(member.vertx()), new GossipAddresses("gossip"));
    }

    static GossipNode node(Member member) {
        return VertxLocalMemberRegistry.node(Objects.requireNonNull(member.vertx()), new GossipAddresses("gossip"))
                .orElseThrow();
    }
}
