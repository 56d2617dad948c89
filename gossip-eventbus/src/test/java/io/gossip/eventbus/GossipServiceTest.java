/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.WriteResult.Outcome;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GossipServiceTest {
    private final InMemoryCluster cluster = new InMemoryCluster();
    private final GossipService service = cluster.service("a");
    private @Nullable String deployed;

    @BeforeEach
    void deploy() {
        cluster.deploy(InMemoryCluster.options("a", 7_001));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void writesAndReadsOwnKeys() {
        assertThat(Waiting.result(service.set("k", "v"))).isEqualTo(new WriteReply(3, Outcome.CREATED));
        assertThat(Waiting.result(service.set("k", "v"))).isEqualTo(new WriteReply(3, Outcome.UNCHANGED));
        assertThat(Waiting.result(service.set("k", ""))).isEqualTo(new WriteReply(4, Outcome.UPDATED));
        assertThat(Waiting.result(service.touch("k")).version()).isEqualTo(5);
        assertThat(Waiting.result(service.setWithTtl("kt", "t")).outcome()).isEqualTo(Outcome.CREATED);

        KeyMutation read = Waiting.result(service.get("k"));
        assertThat(read).isEqualTo(new KeyMutation("k", "", 5, EntryStatus.SET));
        assertThat(Waiting.result(service.get("a", "k"))).isEqualTo(read);
        assertThat(Waiting.result(service.keys("k")))
                .extracting(KeyMutation::key)
                .containsExactly("k", "kt");
        assertThat(Waiting.result(service.keys("a", "kt"))).hasSize(1);

        assertThat(Waiting.result(service.deleteAfterTtl("k")).version()).isEqualTo(7);
        assertThat(Waiting.result(service.delete("k")).outcome()).isEqualTo(Outcome.UPDATED);
        assertFails(404, "no key 'k'", service.get("k"));
        assertThat(Waiting.result(service.keys("")))
                .extracting(KeyMutation::key)
                .doesNotContain("k");
    }

    @Test
    void writesOnlyIfTheKeyHasTheVersionThatWasRead() {
        GossipService onlyNew = service.onlyIf(WriteCondition.absent());
        long first = Waiting.result(onlyNew.set("k", "1")).version();
        assertFails(412, "key 'k' has version " + first, onlyNew.setWithTtl("k", "2"));

        GossipService onlyFirst = service.onlyIf(WriteCondition.version(first));
        long second = Waiting.result(onlyFirst.set("k", "2")).version();
        assertFails(412, "key 'k' has version " + second, onlyFirst.set("k", "3"));
        assertFails(412, "key 'k'", onlyFirst.delete("k"));
        assertFails(412, "key 'k'", onlyFirst.deleteAfterTtl("k"));
        assertFails(412, "key 'k'", onlyFirst.touch("k"));
        assertThat(Waiting.result(service.get("k")).value()).isEqualTo("2");

        Waiting.result(service.onlyIf(WriteCondition.present()).delete("k"));
        assertFails(412, "there is no key 'k'", onlyFirst.set("k", "3"));
        assertFails(404, "no key 'k'", onlyFirst.delete("k"));
        Waiting.result(onlyNew.set("k", "4"));
        assertFails(403, "reserved", onlyNew.set("gossip:protocol", "9"));
    }

    @Test
    void awaitsReplicationOfWrite() {
        cluster.deploy(InMemoryCluster.options("b", 7_002));
        cluster.awaitAllLive("a", "b");

        long version = Waiting.result(service.set("k", "v")).version();
        assertThat(Waiting.result(service.awaitKnown(version, GossipService.MAX_AWAIT_TIMEOUT)))
                .isEmpty();
        assertThat(Waiting.result(cluster.service("b").get("a", "k")).value()).isEqualTo("v");

        cluster.network.cut(InMemoryCluster.address(7_001), InMemoryCluster.address(7_002));
        long unheard = Waiting.result(service.set("k", "w")).version();
        assertThat(Waiting.result(service.awaitKnown(unheard, Duration.ofMillis(1))))
                .extracting(NodeIdentity::nodeId)
                .containsExactly("b");
        JsonObject request = new JsonObject()
                .put("action", "awaitKnown")
                .put("version", unheard)
                .put("timeout_ms", 1);
        JsonArray unconfirmed = ((JsonObject)
                        Waiting.result(cluster.vertx.eventBus().request("a.service", request))
                                .body())
                .getJsonArray("unconfirmed");
        assertThat(unconfirmed.getJsonObject(0).getString("node_id")).isEqualTo("b");
    }

    @Test
    void awaitKnownRejectsFutureVersionAndInvalidTimeout() {
        Duration second = Duration.ofSeconds(1);
        long latest = Waiting.result(service.set("k", "v")).version();

        assertFails(
                400,
                "version 9999 has not been written yet, the latest is " + latest,
                service.awaitKnown(9_999, second));
        assertFails(400, "version 18446744073709551615", service.awaitKnown(-1, second));
        assertFails(
                400, "the timeout must be between 1 ms and 60 s, was PT0S", service.awaitKnown(latest, Duration.ZERO));
        assertFails(400, "was PT1M1S", service.awaitKnown(latest, Duration.ofSeconds(61)));
    }

    @Test
    void conditionDoesNotMatchVersionsOfEarlierGeneration() {
        Waiting.result(service.set("k", "1"));
        long version = Waiting.result(service.get("k")).version();
        long generation = Waiting.result(service.snapshot()).self().generation();

        WriteCondition earlier = new WriteCondition(generation - 1, Set.of(version), Set.of());
        assertFails(412, "of generation " + generation, service.onlyIf(earlier).set("k", "2"));
        WriteCondition notEarlier = new WriteCondition(generation - 1, null, Set.of(version));
        Waiting.result(service.onlyIf(notEarlier).set("k", "3"));
        WriteCondition present = new WriteCondition(generation, Set.of(version + 1, -1L), Set.of());
        Waiting.result(service.onlyIf(present).set("k", "4"));
    }

    @Test
    void aGenerationAloneIsACondition() {
        long generation = Waiting.result(service.snapshot()).self().generation();
        GossipService earlier = service.onlyIf(new WriteCondition(generation - 1, null, Set.of()));
        GossipService current = service.onlyIf(new WriteCondition(generation, null, Set.of()));

        assertFails(412, "generation " + generation, earlier.set("k", "1"));
        Waiting.result(current.set("k", "2"));
        assertFails(412, "generation " + generation, earlier.set("k", "3"));
        assertFails(412, "generation " + generation, earlier.delete("k"));

        assertThat(Waiting.result(service.get("k")).value()).isEqualTo("2");
    }

    @Test
    void conditionAppliesToServiceWrites() {
        GossipService onlyNew = service.onlyIf(WriteCondition.absent());
        Waiting.result(onlyNew.setService("storage", 1, null));
        assertFails(412, "key 'service'", onlyNew.setService("storage", 2, null));
        assertFails(412, "key 'service'", onlyNew.withdrawService());
        assertThat(offered()).isEqualTo(new ServiceInfo("storage", true, 1, "127.0.0.1:7001"));
    }

    @Test
    void reportsMembersAndStatus() {
        MemberList members = Waiting.result(service.members());
        assertThat(members.clusterId()).isEqualTo("test");
        assertThat(members.members())
                .singleElement()
                .satisfies(member -> assertThat(member.identity().nodeId()).isEqualTo("a"));
        NodeStatus status = Waiting.result(service.status());
        assertThat(status.self()).isEqualTo(members.members().get(0).identity());
        assertThat(status.sequence()).isGreaterThanOrEqualTo(members.sequence());
        assertThat(status.stats().members().live()).isEqualTo(1);
        JsonObject json = status.toJson();
        assertThat(json.getString("protocol_version")).isEqualTo("v0");
        assertThat(json.getJsonObject("transport").getString("state")).isEqualTo("open");
    }

    @Test
    void advertisesAndWithdrawsHttpAddress() {
        HttpAddress address = HttpAddress.parse("https://node-1:8443").orElseThrow();

        Waiting.result(service.serveHttp(address));
        assertThat(Waiting.result(service.get("gossip:http")).value()).isEqualTo("https://node-1:8443");
        Waiting.result(service.serveHttp(null));
        assertFails(404, "gossip:http", service.get("gossip:http"));
        JsonObject wildcard = new JsonObject().put("action", "serveHttp").put("address", "0.0.0.0:80");
        assertFails(400, "HOST:PORT", cluster.vertx.eventBus().request(new GossipAddresses("a").service(), wildcard));
    }

    @Test
    void offersAndWithdrawsAService() {
        Waiting.result(service.setService("searcher", 2, "127.0.0.1:8080"));
        assertThat(offered()).isEqualTo(new ServiceInfo("searcher", true, 2, "127.0.0.1:8080"));
        Waiting.result(service.setService("api_gateway", 0, null));
        assertThat(offered()).isEqualTo(new ServiceInfo("api_gateway", false, 0, "127.0.0.1:8080"));
        assertThat(Waiting.result(service.withdrawService()).outcome()).isEqualTo(Outcome.UPDATED);
        assertThat(offered()).isNull();
        assertThat(Waiting.result(service.withdrawService()).outcome()).isEqualTo(Outcome.ABSENT);
        Waiting.result(service.setService("storage", 0, null));
        assertThat(offered()).isEqualTo(new ServiceInfo("storage", true, 0, "127.0.0.1:7001"));
    }

    @Test
    void rejectsMalformedRequestsWith400() {
        assertFails(400, "JSON object", ask("text"));
        assertFails(400, "\"action\" must be a string, was null", ask(new JsonObject()));
        assertFails(400, "unknown action 'dance', known: snapshot, members, status", request("dance"));
        assertFails(400, "\"key\" must be a string, was null", request("get"));
        assertFails(400, "\"key\" must not be empty", service.set("", "v"));
        assertFails(400, "\"key\" must not be empty", service.get(""));
        assertFails(
                400, "\"value\" must be a string, was null", ask(action("set").put("key", "k")));
        assertFails(400, "surrogate", service.set("\uD800", "v"));
        assertFails(400, "\"value\" must be a string, was null", service.set("k", nothing()));
        assertFails(400, "got 'nowhere'", service.gossip("nowhere"));
        assertFails(
                400,
                "\"address\" must not be a wildcard address or have port 0, was 0.0.0.0:7009",
                service.gossip("0.0.0.0:7009"));
        assertFails(400, "was [::]:7009", service.gossip("[::]:7009"));
        assertFails(400, "was 127.0.0.1:0", service.gossip("127.0.0.1:0"));
        assertFails(400, "Unknown service type 'cook'", service.setService("cook", 0, null));
        assertFails(400, "Invalid host format", service.setService("searcher", 0, "nowhere"));
        assertFails(400, "Invalid shard -1", service.setService("searcher", -1, null));
        assertFails(
                400,
                "\"shard\" must be an integer",
                ask(action("setService").put("type", "searcher").put("shard", "one")));
        JsonObject set = action("set").put("key", "k").put("value", "v");
        assertFails(400, "\"if_version_in\" must be an array", ask(set.copy().put("if_version_in", 1)));
        assertFails(
                400,
                "each element of the JSON field \"if_version_not_in\" must be an unsigned",
                ask(set.put("if_version_not_in", new JsonArray().add(-1))));
        assertFails(400, "\"node\" must be an object", ask(action("remove").put("node", "b")));
    }

    @Test
    void rejectsReservedKeysWith403() {
        assertFails(403, "gossip:state", service.set("gossip:state", "leaving"));
        assertFails(403, "gossip:state", service.delete("gossip:state"));
    }

    @Test
    void failsWith404ForUnknownMemberOrKey() {
        NodeIdentity unknown = new NodeIdentity("b", 1, GossipAddress.parse("127.0.0.1:9"));
        assertFails(404, "no member has the node id 'b'", service.get("b", "k"));
        assertFails(404, "no member has the node id 'b'", service.keys("b", ""));
        assertFails(404, "cannot remove b/1@127.0.0.1:9", service.remove(unknown));
        assertFails(404, "no key 'k'", service.get("k"));
        assertFails(404, "no key 'k'", service.delete("k"));
        assertFails(404, "no key 'k'", service.deleteAfterTtl("k"));
        assertFails(404, "no key 'k'", service.touch("k"));
    }

    @Test
    void rejectsOversizedAndForbiddenChanges() {
        assertFails(413, "32768", service.set("k", "v".repeat(40_000)));
        assertFails(422, "", service.set("ключ", "v"));
        NodeIdentity self = Waiting.result(service.snapshot()).self();
        assertFails(422, "is live", service.remove(self));
    }

    @Test
    void removesAMemberThatLeft() {
        String other = cluster.deploy(InMemoryCluster.options("b", 7_002));
        ClusterView view = cluster.view("a");
        cluster.awaitAllLive("a", "b");
        Views.until(
                view,
                picture -> picture.member("b").filter(MemberPicture::isLive).isPresent());
        NodeIdentity member = view.current().member("b").orElseThrow().identity();
        assertFails(422, "is live", service.remove(member));
        Waiting.result(cluster.vertx.undeploy(other));
        Views.until(
                view,
                picture -> picture.member("b").filter(found -> !found.isLive()).isPresent());
        Waiting.result(service.remove(member));
        Views.until(view, picture -> picture.member("b").isEmpty());
    }

    @Test
    void readsLiveGenerationAfterClockWasSetBack() {
        startAndSet(2_000, "first");
        startAndSet(1_000, "second");

        assertThat(Waiting.result(service.get("b", "run")).value()).isEqualTo("second");
        assertThat(Waiting.result(service.keys("b", "run")))
                .extracting(KeyMutation::value)
                .containsExactly("second");
        NodeIdentity former = new NodeIdentity("b", 2_000, GossipAddress.parse("127.0.0.1:7002"));
        assertThat(Waiting.result(service.snapshot()).member(former)).isPresent();
    }

    /** Replaces member "b" with a new generation, and waits until "a" has its key. */
    private void startAndSet(long generation, String run) {
        if (deployed != null) {
            Waiting.result(cluster.vertx.undeploy(deployed));
        }
        GossipOptions options = InMemoryCluster.options("b", 7_002);
        options.getNode().setGeneration(generation);
        deployed = cluster.deploy(options.setInitialKeyValues(Map.of("run", run)));
        NodeIdentity started = new NodeIdentity("b", generation, GossipAddress.parse("127.0.0.1:7002"));
        Views.until(
                cluster.view("a"),
                picture -> picture.member(started)
                        .filter(MemberPicture::isLive)
                        .flatMap(member -> member.value("run"))
                        .isPresent());
    }

    @Test
    void gossipsWithAnAddressWhenAsked() {
        GossipOptions stranger = InMemoryCluster.options("b", 7_009);
        stranger.getNode().setSeedNodes(List.of());
        cluster.deploy(stranger);

        Waiting.result(service.gossip("127.0.0.1:7009"));

        cluster.awaitAllLive("a", "b");
    }

    @Test
    void failsWith503AfterLeaving() {
        Waiting.result(service.leave());
        assertFails(503, "has left", service.set("k", "v"));
        assertFails(503, "has left", service.snapshot());
        assertFails(503, "has left", service.gossip("127.0.0.1:7009"));
    }

    /** Returns null, as a caller without null checking might pass it. */
    @SuppressWarnings("NullAway")
    private static String nothing() {
        return null;
    }

    private @Nullable ServiceInfo offered() {
        return Waiting.result(service.members()).members().get(0).service();
    }

    private static JsonObject action(String name) {
        return new JsonObject().put("action", name);
    }

    private Future<Object> request(String name) {
        return ask(action(name));
    }

    private Future<Object> ask(Object body) {
        return cluster.vertx.eventBus().request("a.service", body).map(reply -> reply.body());
    }

    private static void assertFails(int code, String message, Future<?> future) {
        assertThat(Waiting.failure(future))
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        reply -> assertThat(List.of(reply.failureCode(), String.valueOf(reply.getMessage())))
                                .satisfies(answer -> assertThat(answer.get(0)).isEqualTo(code))
                                .satisfies(answer ->
                                        assertThat((String) answer.get(1)).contains(message)));
    }
}
