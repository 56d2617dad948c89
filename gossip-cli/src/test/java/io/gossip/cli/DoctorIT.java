/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.web.AccessToken;
import io.gossip.web.TokenRole;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the doctor against real members, both healthy and misconfigured. */
@Timeout(600)
final class DoctorIT {
    /** By default, a lone member has only 500 ms to respond to its first datagram. A response or a refusal ends the wait. */
    private static final String PROBE_TIMEOUT = "--probe-timeout=60s";

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        LocalNode.await(vertx.close());
    }

    private LocalNode node(String name) {
        return new LocalNode(vertx, name);
    }

    private static CommandResult doctor(LocalNode member) {
        return member.run("doctor", PROBE_TIMEOUT);
    }

    private static void assertFinds(CommandResult run, String... texts) {
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains(texts).doesNotContain("nothing is wrong");
        assertThat(run.status()).isEqualTo(1);
    }

    @Test
    void findsNothingInAHealthyCluster() {
        LocalNode one = node("one").start();
        LocalNode two = node("two").seedNodes(one.gossipAddress()).start();
        LocalNode three = node("three").seedNodes(one.gossipAddress()).start();
        for (LocalNode each : new LocalNode[] {one, two, three}) {
            each.awaitLive("one").awaitLive("two").awaitLive("three");
            LocalNode.await(
                    "HTTP addresses are known", () -> !each.run("members").out().contains("  -\n"));
        }

        for (LocalNode each : new LocalNode[] {one, two, three}) {
            CommandResult run = doctor(each);

            assertThat(run.out()).isEqualTo("nothing is wrong with " + each.url() + "\n");
            assertThat(run.status()).isZero();
            assertThat(each.run("doctor", PROBE_TIMEOUT, "--json").out())
                    .isEqualTo("{\"healthy\":true,\"findings\":[]}\n");
        }
    }

    @Test
    void reportsWhyAPeerCannotBeQueriedWithoutTheAdviceOfTheRequest() {
        LocalNode one = node("one").start();
        LocalNode two = node("two").seedNodes(one.gossipAddress());
        two.web.getSecurity().setTokens(List.of(new AccessToken("t".repeat(32), TokenRole.READ)));
        two.start();
        LocalNode.await("the peer is queried", () -> doctor(one).out().contains("no peer could be queried"));

        assertThat(doctor(one).out())
                .contains("failed: 401: the member at " + two.url()
                        + " requires a bearer token\n  advice: run the doctor")
                .doesNotContain("--token-file");
    }

    @Test
    void warnsOfANearlyFullGossipState() {
        LocalNode one = node("one");
        GossipNode started = LocalNode.await(GossipNode.start(vertx, one.node.setMaxStateBytes(1L << 20)));
        for (int i = 1_000; i < 2_000; i++) {
            String key = String.valueOf(i);
            LocalNode.await(started.withState(access -> access.set(key, "v".repeat(910))));
        }
        one.serve(started);

        assertFinds(doctor(one), "warning: the keys of the live members hold 99 %", "max-state-bytes");
    }

    @Test
    void reportsTheProblemsThatTheMemberLists() {
        LocalNode one = node("one");
        GossipNode started = LocalNode.await(GossipNode.start(vertx, one.node));
        one.serve(started);
        List<Problem> problems = List.of(new Problem(Kind.MAP_FULL, "The maps are full"));
        ClusterManagerStatus status = new ClusterManagerStatus(problems, List.of(), 0, 0, List.of(), 0, Map.of());
        Ports.setManager(started, () -> status);

        assertFinds(doctor(one), "problem: the maps are full");

        NodeInternals.of(started).health().loop().add(-60_000); // long overdue, and never beats

        assertFinds(doctor(one), "problem: the event loop of the node");
    }

    @Test
    void failsIfTheMemberCannotListItsProblems() {
        int port = LocalNode.await(vertx.createHttpServer()
                        .requestHandler(request -> request.response()
                                .setStatusCode(request.path().equals("/api/v1/findings") ? 503 : 404)
                                .end())
                        .listen(0, "127.0.0.1"))
                .actualPort();

        CommandResult run = CommandResult.of("doctor", "--timeout=60s", "--url", "http://127.0.0.1:" + port);

        assertThat(run.err()).contains("503: the member at");
        assertThat(run.status()).isEqualTo(1);
    }

    @Test
    void notesDeadMember() {
        LocalNode one = node("one");
        one.node.setPhiThreshold(8);
        one.start();
        try (GossipProcess killed = GossipProcess.start(
                "node", "--node-id", "two", "--listen-addr", "127.0.0.1:0", "--seed", one.gossipAddress())) {
            one.awaitLive("two");
            assertThat(killed.handle().isAlive()).isTrue();
        }

        LocalNode.await("it is dead", () -> doctor(one).out().contains("note: two is dead, known since 2"));
    }

    @Test
    void findsAWrongAdvertiseAddress() {
        LocalNode one = node("one").start();
        int closedPort = FreePorts.next();
        LocalNode two = node("two").seedNodes(one.gossipAddress());
        two.node.setAdvertiseAddress("127.0.0.1:" + closedPort);
        two.start().awaitLive("one");
        LocalNode.await(
                "HTTP of the other is known",
                () -> two.run("keys", "one", "--reserved").out().contains("gossip:http"));

        assertFinds(
                doctor(two),
                "problem: nothing is listening at the advertised address 127.0.0.1:" + closedPort,
                "--advertise-addr");
    }

    @Test
    void findsSeedNodeWithBlockedUdp() throws IOException {
        try (ServerSocket tcp = new ServerSocket(FreePorts.next(), 50, InetAddress.getLoopbackAddress());
                DatagramSocket silentUdp = new DatagramSocket(tcp.getLocalPort(), InetAddress.getLoopbackAddress())) {
            String silent = "127.0.0.1:" + tcp.getLocalPort();
            LocalNode one = node("one").seedNodes(silent).start();

            assertFinds(
                    one.run("doctor", "--patience", "100ms"),
                    "problem: seed node " + silent + " responds to TCP but not UDP",
                    "allow UDP",
                    "problem: the member is isolated");
            assertThat(silentUdp.isBound()).isTrue();
        }
    }

    @Test
    void testsEveryPortThatAMemberWithoutHttpAnnounces() throws IOException {
        LocalNode one = node("one").start();
        int port = FreePorts.next();
        String closed = "127.0.0.1:" + port;
        GossipNode two = LocalNode.await(GossipNode.start(
                vertx,
                new GossipNodeOptions()
                        .setNodeId("two")
                        .setListenAddress("127.0.0.1:0")
                        .setLifeLine(false)
                        .setPhiThreshold(1_000)
                        .addSeedNode(one.gossipAddress())));
        LocalNode.await(two.withState(access -> {
            access.setReserved(ReservedKeys.PEER_PORT, Optional.of(Integer.toString(port)));
            access.setReserved(ReservedKeys.BUS, Optional.of("{\"host\":\"127.0.0.1\",\"port\":" + port + "}"));
            return access.setReserved(ReservedKeys.MESSAGES, Optional.of("{\"address\":\"" + closed + "\"}"));
        }));
        one.awaitLive("two");
        LocalNode.await("all are known", () -> doctor(one).out().lines().count() == 6);

        assertFinds(
                doctor(one),
                "problem: the peer port of two refuses connections at " + closed,
                "problem: the event bus port of two refuses connections at " + closed,
                "warning: the port for direct messages of two refuses connections at " + closed);
        try (ServerSocket open = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
            assertThat(doctor(one).out()).as("with %s", open).startsWith("nothing is wrong");
        }
        LocalNode.await(two.abort()); // without a life line, it is still listed as live
        assertFinds(doctor(one), "problem: the gossip port of two does not respond at " + two.listenAddress());
    }

    @Test
    void notesAnOfferedPortThatRefusesConnections() throws IOException {
        LocalNode one = node("one").start();
        int closed = FreePorts.next();
        try (ServerSocket open = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ServiceRegistry registry = ServiceRegistry.create(vertx, "one");
            LocalNode.await(registry.offer("good", open.getLocalPort()));
            LocalNode.await(registry.offer("reports", closed));

            CommandResult run = doctor(one);

            assertThat(run.out())
                    .contains("note: the offered port of reports on one refuses connections at 127.0.0.1:" + closed)
                    .doesNotContain("good");
            assertThat(run.status()).isZero();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX) // other systems have only one loopback address
    void findsTheClusterIdOfAnEncryptedSeedNodeWithTheSameHttpPort(@TempDir Path directory) throws IOException {
        String secrets = Files.writeString(
                        directory.resolve("secrets"),
                        CommandResult.of("secret", "new").out())
                .toString();
        int http = FreePorts.next();
        LocalNode seed = node("seed");
        seed.node.setClusterId("shop").setSecretFile(secrets).setListenAddress("127.0.0.2:0");
        seed.web.setHost("127.0.0.2").setPort(http);
        LocalNode one = node("one").seedNodes(seed.start().gossipAddress());
        one.node.setClusterId("shpo").setSecretFile(secrets);
        one.web.setPort(http);

        one.start();

        LocalNode.await(
                "the doctor names both cluster ids",
                () -> one.run("doctor", "--secret-file", secrets)
                        .out()
                        .contains("has the same secret but the cluster id 'shop' instead of 'shpo'"));
    }

    @Test
    void sendsNoTokenToAGuessedPort(@TempDir Path directory) throws IOException {
        String token = "t".repeat(32);
        Path tokenFile = Files.writeString(directory.resolve("token"), token);
        List<String> authorizations = new CopyOnWriteArrayList<>();
        int port = LocalNode.await(vertx.createHttpServer()
                        .requestHandler(request -> {
                            authorizations.add(request.getHeader("Authorization") == null ? "none" : "a token");
                            request.response().setStatusCode(404).end();
                        })
                        .listen(FreePorts.next(), "127.0.0.1"))
                .actualPort();
        try (DatagramSocket silent = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            LocalNode one = node("one").seedNodes("127.0.0.1:" + silent.getLocalPort());
            one.web.getSecurity().setTokens(List.of(new AccessToken(token, TokenRole.READ)));
            one.start();

            LocalNode.await("the guessed port gets a request", () -> {
                one.run("doctor", "--probe-timeout=100ms", "--token-for-peers", "--token-file", tokenFile.toString());
                return !authorizations.isEmpty();
            });

            assertThat(authorizations).containsOnly("none");
        }
    }

    @Test
    void findsAClosedPort() throws IOException {
        try (ServerSocket tcp = new ServerSocket(FreePorts.next(), 50, InetAddress.getLoopbackAddress())) {
            LocalNode one =
                    node("one").seedNodes("127.0.0.1:" + tcp.getLocalPort()).start();

            assertFinds(doctor(one), "responds to TCP but not UDP");
        }
        LocalNode two = node("two").seedNodes("127.0.0.1:" + FreePorts.next()).start();
        assertFinds(doctor(two), "warning: seed node 127.0.0.1:", "does not respond", "start it");
    }

    @Test
    void findsASeedNodeOfAnotherCluster() {
        LocalNode foreign = node("foreign");
        foreign.node.setClusterId("elsewhere");
        foreign.start();
        LocalNode one = node("one").seedNodes(foreign.gossipAddress()).start();
        LocalNode two = node("two").seedNodes(one.gossipAddress()).start();
        two.awaitLive("one");
        one.awaitLive("two");

        assertFinds(
                doctor(one),
                "problem: seed node " + foreign.gossipAddress() + " belongs to a cluster other than 'default-cluster'",
                "--cluster-id");
        assertThat(foreign.run("members", "--all").out()).hasLineCount(2); // the probe did not add a member
    }

    @Test
    void findsIsolatedMemberWithWrongClusterId() {
        LocalNode foreign = node("foreign");
        foreign.node.setClusterId("elsewhere");
        foreign.start();
        LocalNode one = node("one").seedNodes(foreign.gossipAddress()).start();
        one.awaitBadCluster();

        assertFinds(doctor(one), "belongs to a cluster other than 'default-cluster'", "--cluster-id");
    }

    @Test
    void doesNotMakeIsolatedMemberReady() {
        LocalNode one = node("one").seedNodes("127.0.0.1:" + FreePorts.next()).start();

        assertFinds(doctor(one), "warning: the member is not ready: no peer has answered yet");
        CommandResult again = doctor(one);
        assertFinds(again, "warning: the member is not ready: no peer has answered yet");
        assertThat(again.out()).doesNotContain("advertised address"); // the advertised address did respond
    }
}
