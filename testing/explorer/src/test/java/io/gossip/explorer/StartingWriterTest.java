/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.discovery;
import static io.gossip.explorer.OfferCluster.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipOptions;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.NameServer;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member waits for the confirmation of a write before it has joined the cluster. */
@Tag("slow")
class StartingWriterTest {
    private static final String NAME = "shop.example";

    /** The reasons for which a member without peers cannot know that it is alone. */
    enum Doubt {
        PARTITION,
        FAILED_LOOKUP,
        PENDING_LOOKUP,
        FAILURE_AFTER_AN_ANSWER,
        ANOTHER_NAME_FAILS,
        ANOTHER_ADDRESS,
        FAILED_SOURCE
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSingleReplicaWhoseSeedNameResolvesToItselfSucceedsAndSaysSoOnce(boolean hasManager) {
        OfferCluster.run(cluster -> {
            Host host = cluster.host();
            GossipOptions options = seededByName(cluster, host);
            Member member = hasManager
                    ? cluster.start(host.start(options.getNode()), new GossipOptions().setUseManagerNode(true))
                    : cluster.start(host.startVertx(), options);

            assertThat(unconfirmed(cluster, member, 5_000)).isEmpty();
            assertThat(put(cluster, member)).startsWith("201").contains("\"unconfirmed\":[]");
            assertThat(cluster.log())
                    .containsOnlyOnce("the seed nodes resolve only to this member")
                    .doesNotContain("no seed node has responded");
        });
    }

    @Test
    void aSingleReplicaBecomesReadyAndStaysSoWhenItsSeedNameChanges() {
        OfferCluster.run(cluster -> {
            Host host = cluster.host();
            Member member = cluster.start(host.startVertx(), seededByName(cluster, host));
            assertThat(isReady(cluster, member)).isFalse();

            cluster.sleep(8_000);
            assertThat(isReady(cluster, member)).isTrue();
            assertThat(discovery(member).isComplete()).isTrue();
            assertThat(cluster.millisUntil(member.call(vertx -> write(member, 5_000))))
                    .isZero();

            Host starting = cluster.host();
            cluster.simulation.nameServer().put(NAME, () -> List.of(host, starting));
            cluster.sleep(60_000);
            assertThat(isReady(cluster, member)).isTrue();
            assertThat(put(cluster, member))
                    .as("a write that the listed member has not confirmed")
                    .startsWith("503");
            cluster.simulation.nameServer().fail(NAME);
            cluster.sleep(60_000);
            assertThat(isReady(cluster, member)).isTrue();
        });
    }

    @Test
    void aSingleReplicaThatListensOnAllAddressesRecognizesTheLoopbackAsItself() {
        OfferCluster.run(cluster -> {
            Host host = cluster.host();
            GossipOptions options = cluster.options(host);
            options.getNode()
                    .setListenAddress("0.0.0.0:7280")
                    .setAdvertiseAddress(host.gossipAddress())
                    .setSeedNodes(List.of("127.0.0.1:7280"));
            Member member = cluster.start(host.startVertx(), options);

            assertThat(unconfirmed(cluster, member, 5_000)).isEmpty();
        });
    }

    @Test
    void aSingleReplicaWithItsOwnAddressBecomesReadyIfItsSeedLeadsToTheLoopback() {
        OfferCluster.run(cluster -> {
            Host host = cluster.host();
            GossipOptions options = cluster.options(host);
            options.getNode().setListenAddress(host.gossipAddress()).setSeedNodes(List.of("127.0.0.1:7280"));
            Member member = cluster.start(host.startVertx(), options);

            cluster.sleep(8_000);

            assertThat(isReady(cluster, member)).isTrue();
        });
    }

    @Test
    void besideAClusterManagerThatHasJoinedAloneTheVerticleIsReadyToo() {
        OfferCluster.run(cluster -> {
            Host host = cluster.host();
            GossipOptions options = cluster.options(host);
            options.getNode()
                    .setListenAddress("127.0.0.1:7280")
                    .setSeedNodes(List.of("127.0.0.1:7280", "127.0.0.1:7282"));
            Member member = cluster.start(host.start(options.getNode()), new GossipOptions().setUseManagerNode(true));

            cluster.sleep(15_000);

            assertThat(isReady(cluster, member)).isTrue();
        });
    }

    @Test
    void afterTheReadyTimeoutAMemberThatIsCutOffSucceeds() {
        OfferCluster.run(cluster -> {
            Member peer = cluster.add();
            Host host = cluster.host();
            cluster.simulation.network().partition(List.of(host));
            Member member =
                    cluster.start(host.startVertx(), cluster.options(host).setReadyTimeoutMillis(1_000));

            assertThat(unconfirmed(cluster, member, 5_000)).isEmpty();
            assertThat(hasWrite(cluster, peer)).isFalse();
        });
    }

    @Test
    void aPeerThatTheNameListsLateStillConfirmsTheWrite() {
        OfferCluster.run(cluster -> {
            Member peer = cluster.add();
            Host host = cluster.host();
            Member member = cluster.start(host.startVertx(), seededByName(cluster, host));
            Future<List<String>> late = member.call(vertx -> write(member, 10_000));

            cluster.sleep(2_000);
            assertThat(late.isComplete()).isFalse();
            cluster.simulation.nameServer().put(NAME, () -> List.of(host, peer.host()));

            assertThat(cluster.simulation.await(late)).isEmpty();
            assertThat(hasWrite(cluster, peer)).isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatMayHaveUnseenPeersGets503AndIsNeverReady(Doubt doubt) {
        OfferCluster.run(cluster -> {
            Host other = cluster.add().host();
            Host host = cluster.host();
            GossipOptions options = seededByName(cluster, host);
            NameServer names = cluster.simulation.nameServer();
            cluster.simulation.network().partition(List.of(host));
            Runnable cause = switch (doubt) {
                case PARTITION -> () -> names.put(NAME, () -> List.of(host, other));
                case FAILED_LOOKUP -> () -> names.fail(NAME);
                case PENDING_LOOKUP -> () -> names.delay(NAME, Duration.ofMinutes(1));
                case FAILURE_AFTER_AN_ANSWER ->
                    () -> cluster.simulation.after(Duration.ofMillis(500), () -> names.fail(NAME));
                case ANOTHER_NAME_FAILS -> () -> options.getNode().addSeedNode("unknown.example:7280");
                case ANOTHER_ADDRESS -> () -> options.getNode().addSeedNode(other.gossipAddress());
                case FAILED_SOURCE -> () -> options.getNode().setSeedSource(vertx -> Future.failedFuture("down"));
            };
            cause.run();
            Member member = cluster.start(host.startVertx(), options);

            assertThat(cluster.failure(member, vertx -> write(member, 5_000)))
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            failure -> assertThat(failure.failureCode()).isEqualTo(503));
            assertThat(put(cluster, member)).startsWith("503").contains("has not joined the cluster");
            if (doubt != Doubt.PENDING_LOOKUP) { // which ends with an answer
                cluster.sleep(600_000);
            }
            assertThat(isReady(cluster, member)).isFalse();
        });
    }

    @Test
    void aMachineThatWasLostEarlierDoesNotKeepTheOthersFromConfirming() {
        OfferCluster.run(cluster -> {
            List<Member> live = besideALostMachine(cluster);
            Member member = start(cluster);

            assertThat(unconfirmed(cluster, member, 1_000)).isEmpty();
            assertThat(live).allMatch(other -> hasWrite(cluster, other));
        });
    }

    @Test
    void aShortWaitNamesOnlyTheMemberThatHasNotResponded() {
        OfferCluster.run(cluster -> {
            besideALostMachine(cluster);
            Member member = start(cluster);

            assertThat(unconfirmed(cluster, member, 150)).containsExactly("host2");
        });
    }

    @Test
    void aLiveMemberThatLacksTheWriteIsStillNamed() {
        OfferCluster.run(cluster -> {
            List<Member> live = besideALostMachine(cluster);
            Member member = start(cluster);
            Future<List<String>> late = member.call(vertx ->
                    vertx.timer(200).onSuccess(met -> live.get(1).pause()).compose(met -> write(member, 600)));

            assertThat(cluster.simulation.await(late)).containsExactly("host1");
        });
    }

    private static List<Member> besideALostMachine(OfferCluster cluster) {
        List<Member> members = Stream.generate(cluster::add).limit(3).toList();
        members.get(2).host().powerOff();
        cluster.sleep(600_000);
        return members.subList(0, 2);
    }

    private static Member start(OfferCluster cluster) {
        Host host = cluster.host();
        return cluster.start(host.startVertx(), cluster.options(host));
    }

    private static GossipOptions seededByName(OfferCluster cluster, Host host) {
        cluster.simulation.nameServer().put(NAME, () -> List.of(host));
        GossipOptions options = cluster.options(host);
        options.getNode().setSeedNodes(List.of(NAME + ":7280"));
        return options;
    }

    private static Future<List<String>> write(Member member, long timeoutMillis) {
        return service(member)
                .set("key", "value")
                .compose(written -> service(member).awaitKnown(written.version(), Duration.ofMillis(timeoutMillis)))
                .map(late -> late.stream().map(NodeIdentity::nodeId).sorted().toList());
    }

    private static List<String> unconfirmed(OfferCluster cluster, Member member, long timeoutMillis) {
        return cluster.call(member, vertx -> write(member, timeoutMillis));
    }

    private static boolean isReady(OfferCluster cluster, Member member) {
        return cluster.call(member, vertx -> service(member).status())
                .readiness()
                .ready();
    }

    private static boolean hasWrite(OfferCluster cluster, Member reader) {
        return cluster.call(reader, vertx -> service(reader).snapshot()).members().stream()
                .anyMatch(member -> member.value("key").isPresent());
    }

    /** {@return the status and the body of the response to an HTTP write that waits} */
    private static String put(OfferCluster cluster, Member member) {
        cluster.deploy(member, new GossipWebVerticle(new GossipWebOptions().setPort(10_000)));
        HttpClient client = cluster.call(member, vertx -> Future.succeededFuture(vertx.createHttpClient()));
        String response = cluster.call(
                member,
                vertx -> client.request(HttpMethod.PUT, 10_000, "127.0.0.1", "/api/v1/keys/color?wait=2s")
                        .compose(request ->
                                request.putHeader("Content-Type", "text/plain").send("blue"))
                        .compose(reply -> reply.body().map(body -> reply.statusCode() + " " + body)));
        cluster.call(member, vertx -> client.close());
        return response;
    }
}
