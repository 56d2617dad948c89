/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.WriteResult;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests clients and views when test code, rather than a local member, replies at a member's addresses. */
class ExternalMemberTest {
    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<JsonObject> requests = new LinkedBlockingQueue<>();
    private volatile ClusterPicture actual = Samples.alone(7);

    @BeforeEach
    void standIn() {
        GossipCodecs.register(vertx);
        Waiting.result(
                vertx.eventBus().localConsumer("gossip.service", this::answer).completion());
    }

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    private void answer(Message<JsonObject> message) {
        JsonObject request = message.body();
        requests.add(request);
        KeyMutation entry = actual.members().get(0).entries().get(0);
        switch (request.getString("action")) {
            case "snapshot" -> message.reply(actual);
            case "get", "keys" -> message.reply(new KeyList(actual.self(), List.of(entry)));
            case "set" -> message.reply(new WriteReply(9, WriteResult.Outcome.CREATED));
            case "awaitKnown" ->
                message.reply(new JsonObject().put("unconfirmed", JsonFieldCodec.identities(List.of(actual.self()))));
            case "leave" -> message.reply(new JsonObject().put("status", true));
            default -> message.fail(422, "not supported");
        }
    }

    @Test
    void clientSendsJsonRequests() throws InterruptedException {
        GossipService service = GossipService.create(vertx, "gossip");
        assertThat(Waiting.result(service.set("color", "red")).version()).isEqualTo(9);
        assertThat(requests.take())
                .isEqualTo(new JsonObject("{'action':'set','key':'color','value':'red'}".replace('\'', '"')));
        assertThat(Waiting.result(service.get("b", "k")).value()).isEqualTo("v");
        assertThat(requests.take().getString("node_id")).isEqualTo("b");
        assertThat(Waiting.result(service.get("k")).value()).isEqualTo("v");
        assertThat(Waiting.result(service.keys(""))).hasSize(1);
        assertThat(Waiting.result(service.snapshot())).isEqualTo(actual);
        assertThat(Waiting.result(service.leave())).isNull();
        requests.clear();
        assertThat(Waiting.result(service.awaitKnown(9, Duration.ofMillis(50)))).containsExactly(actual.self());
        assertThat(requests.take())
                .isEqualTo(new JsonObject("{'action':'awaitKnown','version':9,'timeout_ms':50}".replace('\'', '"')));
        assertThat(Waiting.failure(service.touch("k"))).hasMessage("not supported");
    }

    @Test
    void clientSendsItsWriteCondition() throws InterruptedException {
        GossipService service = GossipService.create(vertx, "gossip");

        Waiting.result(service.onlyIf(WriteCondition.absent()).set("k", "v"));
        assertThat(requests.take().encode().replace('"', '\''))
                .isEqualTo("{'action':'set','key':'k','value':'v','if_version_in':[0]}");

        Waiting.result(service.onlyIf(new WriteCondition(-1L, Set.of(), Set.of(-2L, 3L)))
                .set("k", "v"));
        assertThat(requests.take().encode().replace('"', '\''))
                .isEqualTo("{'action':'set','key':'k','value':'v','if_generation':18446744073709551615,"
                        + "'if_version_in':[],'if_version_not_in':[3,18446744073709551614]}");
    }

    @Test
    void viewFollowsPublications() {
        ClusterView view = Waiting.result(ClusterView.follow(vertx, "gossip"));
        assertThat(view.current()).isEqualTo(actual);
        publish(Samples.joined(8, Samples.B));
        publish(Samples.keys(9, Samples.B, Samples.set("k", "new", 1)));
        assertThat(Samples.describe(Views.until(view, picture -> picture.sequence() == 9)))
                .isEqualTo(Samples.describe(actual));
    }

    @Test
    void viewRecoversFromMissedPublication() {
        ClusterView view = Waiting.result(ClusterView.follow(vertx, "gossip"));
        actual = actual.after(Samples.joined(8, Samples.B));
        publish(Samples.keys(9, Samples.B, Samples.set("k", "new", 1)));
        assertThat(Samples.describe(Views.until(view, picture -> picture.sequence() == 9)))
                .isEqualTo(Samples.describe(actual));
    }

    private void publish(ClusterPublication publication) {
        actual = actual.after(publication);
        String address = publication instanceof MembersPublication ? "gossip.members" : "gossip.keys";
        vertx.eventBus().publish(address, publication);
    }
}
