/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gossip.transport.StartHold;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/** Uses the API as an application's tests do. The tests in the package {@code manual} cover consistent data. */
class TestClusterTest {
    private final List<String> events = new ArrayList<>();

    /** Responds with its member's name, over HTTP and at the address of that name. */
    private final class Echo extends VerticleBase {
        private final String name;

        Echo(TestMember member) {
            name = member.name();
        }

        @Override
        public Future<?> start() {
            events.add("start " + name);
            return Future.all(
                    vertx.eventBus()
                            .consumer(name, message -> message.reply(name))
                            .completion(),
                    vertx.createHttpServer()
                            .requestHandler(request -> request.response().end(name))
                            .listen(8080));
        }

        @Override
        public Future<?> stop() {
            events.add("stop " + name);
            return Future.succeededFuture();
        }
    }

    static List<TestMember> start(TestCluster cluster) {
        cluster.options().setExpectedMembers(null);
        return cluster.start();
    }

    private static Future<String> ask(TestMember from, TestMember to) {
        return from.vertx().eventBus().<String>request(to.name(), "who?").map(Message::body);
    }

    private static Future<String> get(Vertx client, String address) {
        return client.createHttpClient()
                .request(HttpMethod.GET, 8080, address, "/")
                .compose(HttpClientRequest::send)
                .compose(HttpClientResponse::body)
                .map(Buffer::toString);
    }

    private static Duration timeOf(TestCluster cluster, Future<?> future) {
        Instant begin = cluster.clock().instant();
        cluster.await(future);
        return Duration.between(begin, cluster.clock().instant());
    }

    @ClusterTest
    void aLiteMemberKeepsItsRoleWhenItRestarts(TestCluster cluster) {
        TestMember data = start(cluster).get(0);
        cluster.deploy(Echo::new);
        TestMember worker = cluster.addLiteMember();

        cluster.await(worker.restart());

        assertThat(cluster.members()).filteredOn(TestMember::isLite).containsExactly(worker);
        assertThat(cluster.await(ask(data, worker))).isEqualTo("member-4");
        assertThat(cluster.awaitFailure(worker.vertx().sharedData().getAsyncMap("vertx-web.sessions")))
                .isInstanceOf(UnsupportedOperationException.class);
    }

    @ClusterTest
    void aPartitionSeparatesMembersButNotTheClient(TestCluster cluster) {
        List<TestMember> members = start(cluster);
        cluster.deploy(Echo::new);

        cluster.partition(members.get(0));
        assertThat(cluster.awaitFailure(ask(members.get(1), members.get(0)))).isInstanceOf(ReplyException.class);
        assertThat(cluster.await(ask(members.get(1), members.get(2)))).isEqualTo("member-3");
        for (TestMember member : members) {
            assertThat(cluster.await(get(cluster.client(), member.address()))).isEqualTo(member.name());
        }

        cluster.heal();
        assertThat(cluster.await(ask(members.get(1), members.get(0)))).isEqualTo("member-1");
    }

    @ClusterTest
    void aWaitForAHeldMemberFailsWithTheReason(TestCluster cluster) {
        List<TestMember> members = start(cluster);
        TestMember member = members.get(0);
        cluster.partition(member);

        assertThatThrownBy(() -> cluster.await(member.restart()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "member-1 is held",
                        members.get(1).address(),
                        members.get(2).address(),
                        "start-hold=off");

        cluster.heal();
        assertThat(member.isReady()).isTrue();
    }

    @ClusterTest(members = 2)
    void aMemberIsAddedBesideHungOnesOnlyWithoutTheHold(TestCluster cluster) {
        start(cluster).forEach(TestMember::pause);

        assertThatThrownBy(cluster::addMember).hasMessageContaining("member-3 is held");

        cluster.options().setStartHold(StartHold.OFF);
        assertThat(cluster.addMember().isRunning()).isTrue();
    }

    @ClusterTest(members = 2)
    void onlyAGracefulEndStopsTheVerticlesAndEveryStartDeploysThem(TestCluster cluster) {
        TestMember member = start(cluster).get(1);
        cluster.deploy(Echo::new);
        events.clear();

        member.kill();
        assertThat(member.isRunning()).isFalse();
        assertThatThrownBy(member::vertx).isInstanceOf(IllegalStateException.class);
        cluster.await(member.restart());
        member.powerOff();
        cluster.await(member.restart());
        member.restart();
        cluster.await(member.restart());
        TestMember added = cluster.addMember();
        assertThat(cluster.await(ask(added, member))).isEqualTo("member-2");
        cluster.await(member.stop());
        cluster.heal();

        assertThat(events)
                .containsExactly(
                        "start member-2",
                        "start member-2",
                        "stop member-2",
                        "start member-2",
                        "start member-3",
                        "stop member-2");
        assertThat(added.manager().getNodes()).hasSize(2);
    }

    @ClusterTest(members = 1)
    void pausesLatencyAndLossDelayAResponse(TestCluster cluster) {
        TestMember member = start(cluster).get(0);
        cluster.deploy(Echo::new);

        member.pause().endAfter(ofSeconds(5));
        assertThat(timeOf(cluster, get(cluster.client(), member.address()))).isBetween(ofSeconds(5), ofSeconds(6));
        member.delayPackets(ofSeconds(1));
        assertThat(timeOf(cluster, get(cluster.client(), member.address()))).isGreaterThan(ofSeconds(4));
        cluster.heal();
        cluster.runFor(ofSeconds(3)); // delayed packets are still in flight
        assertThat(timeOf(cluster, get(cluster.client(), member.address()))).isLessThan(ofSeconds(1));
        member.losePackets(100).endAfter(ofSeconds(2));
        assertThat(timeOf(cluster, get(cluster.client(), member.address()))).isGreaterThan(ofSeconds(2));
    }

    @ClusterTest(members = 1)
    void theGarbageCollectorClosesNoClient(TestCluster cluster) {
        TestMember member = start(cluster).get(0);
        cluster.deploy(Echo::new);

        for (int i = 0; i < 3; i++) {
            Future<String> response = get(cluster.client(), member.address());
            System.gc();
            assertThat(cluster.await(response)).isEqualTo("member-1");
        }
    }

    @ClusterTest(members = 1)
    void aWorkerVerticleReadsAResourceAndLogsToTheTimeline(TestCluster cluster) {
        start(cluster);

        cluster.deploy(
                member -> context -> {
                    LoggerFactory.getLogger(getClass()).warn("worker: {}", Context.isOnWorkerThread());
                    return context.owner().fileSystem().readFile("META-INF/vertx/vertx-version.txt");
                },
                new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER));

        assertThat(cluster.timeline()).contains("member-1#1 WARNING worker: true");
    }

    @ClusterTest(members = 1)
    void theLibrariesLogDebugMessagesOnlyIfTheyAreMoreVerboseThanTheRootLogger(TestCluster cluster) {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Logger library = (Logger) LoggerFactory.getLogger("io.gossip.example");
        Level before = root.getLevel();
        try {
            root.setLevel(Level.DEBUG);
            cluster.start();
            LoggerFactory.getLogger("shop").debug("from the application");
            root.setLevel(Level.INFO);
            library.setLevel(Level.DEBUG);
            library.debug("on request");
        } finally {
            root.setLevel(before);
            library.setLevel(null);
        }

        assertThat(cluster.timeline())
                .contains("from the application", "on request")
                .doesNotContain(" FINE ");
    }

    @ClusterTest(members = 2)
    void aMemberIsReadyUnlessItIsPausedEndedOrUnhealthy(TestCluster cluster) {
        TestMember member = start(cluster).get(0);
        cluster.await(member::isReady);

        Fault pause = member.pause();
        assertThat(member.isReady()).isFalse();
        pause.endAfter(ofSeconds(10));
        cluster.await(member::isReady);

        member.kill();
        assertThat(member.isReady()).isFalse();
        member.restart();
        cluster.await(member::isReady);

        cluster.await(Objects.requireNonNull(member.manager().node()).close());
        assertThat(member.isRunning()).isTrue();
        assertThat(member.isReady()).isFalse();
    }

    @ClusterTest(members = 2, virtualClock = true, failOnUnhandled = true)
    void standInsAreFoundByNameOnBothSidesOfAPartition(TestCluster cluster) {
        Vertx early = cluster.addStandIn("Payments.example.com");
        cluster.partition(start(cluster).get(0));
        Map<String, Vertx> standIns = Map.of("payments.example.com", early, "mail", cluster.addStandIn("mail"));

        for (String name : new TreeSet<>(standIns.keySet())) {
            cluster.await(Objects.requireNonNull(standIns.get(name))
                    .createHttpServer()
                    .requestHandler(request -> request.response().end(name))
                    .listen(80));
            for (TestMember member : cluster.members()) {
                HttpClient http = member.vertx().createHttpClient();
                assertThat(cluster.await(http.request(HttpMethod.GET, 80, name, "/")
                                .compose(HttpClientRequest::send)
                                .compose(HttpClientResponse::body)))
                        .hasToString(name);
                assertThat(cluster.awaitFailure(http.request(HttpMethod.GET, 80, "unknown.test", "/")))
                        .isInstanceOf(UnknownHostException.class);
                http.close();
            }
        }
        for (String name : List.of("mail", "member-9", "localhost", "db:5432", "10.0.0.1", "")) {
            assertThatThrownBy(() -> cluster.addStandIn(name)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @ClusterTest(members = 1)
    void theNameOfAMemberFollowsItToANewHost(TestCluster cluster) {
        TestMember member = start(cluster).get(0);
        HttpClient http = cluster.client().createHttpClient();
        member.moveToNewHost();
        cluster.await(member.restart());
        cluster.await(member.vertx()
                .createHttpServer()
                .requestHandler(request -> request.response().end())
                .listen(80));

        cluster.await(http.request(HttpMethod.GET, 80, member.name(), "/").compose(HttpClientRequest::send));
        http.close();
    }

    @ClusterTest(members = 1)
    void misuseIsRejected(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.deploy(Echo::new)).isInstanceOf(IllegalStateException.class);
        TestMember member = start(cluster).get(0);

        assertThatThrownBy(cluster::start).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(cluster::partition).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> cluster.deploy(
                        Echo::new, new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> CompletableFuture.runAsync(member::kill).join())
                .hasCauseInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> cluster.await(() -> false, ofSeconds(1))).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> cluster.awaitFailure(Future.succeededFuture())).isInstanceOf(AssertionError.class);
    }

    @RandomFaultTest(runs = 2)
    void everyMemberServesAgainAfterRandomFaults(TestCluster cluster) {
        List<TestMember> members = start(cluster);
        cluster.deploy(Echo::new);

        cluster.runFor(Duration.ofMinutes(1));
        cluster.heal();

        assertThat(cluster.timeline()).containsPattern("-- (kill|stop|pause|partition|lose|delay) ");
        assertThat(members).allMatch(TestMember::isRunning);
        for (TestMember member : members) {
            assertThat(cluster.await(ask(members.get(0), member))).isEqualTo(member.name());
        }
    }

    @Nested
    @ExtendWith(VertxExtension.class)
    class BesideTheExtensionOfVertx {
        @ClusterTest(members = 2)
        void aTestContextCompletesInVirtualTime(TestCluster cluster, VertxTestContext context) {
            List<TestMember> members = start(cluster);
            cluster.deploy(Echo::new);

            ask(members.get(0), members.get(1)).onComplete(context.succeedingThenComplete());

            cluster.await(() -> context.completed() || context.failed());
        }
    }
}
