/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.WebClient;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServicesCommandIT {
    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);

    @AfterEach
    void close() {
        LocalNode.await(vertx.close());
    }

    private void offer(LocalNode node, String nameAndPort, JsonObject body) {
        assertThat(LocalNode.await(client.putAbs(node.url() + "/api/v1/services/" + nameAndPort + "?expires=600s")
                                .sendJsonObject(body))
                        .statusCode())
                .isBetween(200, 204);
    }

    @Test
    void warnsOfDrainingTheLastProviderOfAShard() {
        LocalNode one = new LocalNode(vertx, "one").start();
        LocalNode two =
                new LocalNode(vertx, "two").seedNodes(one.gossipAddress()).start();
        offer(one, "orders/8080", JsonObject.of("shard", 0));
        offer(two, "orders/8081", JsonObject.of("shard", 1));
        LocalNode.await("two providers", () -> two.run("services").out().lines().count() == 3);

        assertThat(two.run("drain", "orders").out())
                .isEqualTo("orders at 127.0.0.1:8081 is drained; warning: its shard has no provider\n");

        offer(one, "orders/8082", JsonObject.of("shards", List.of(0, 2)));
        LocalNode.await("both shards", () -> two.run("services").out().contains(" 0,2 "));
        assertThat(two.run("services", "orders").out()).contains("orders/0,2");
    }

    @Test
    void listsTheProvidersOfAllMembersAndKeepsMetadataAsText() {
        LocalNode one = new LocalNode(vertx, "one").start();
        LocalNode two =
                new LocalNode(vertx, "two").seedNodes(one.gossipAddress()).start();
        offer(one, "orders/8080", JsonObject.of());
        offer(two, "orders/8081", JsonObject.of("tls", true, "metadata", JsonObject.of("version", "2")));
        offer(two, "reports/9100", JsonObject.of("metadata", JsonObject.of("note", "\u001b[2J\n")));
        LocalNode.await(
                "three providers", () -> one.run("services").out().lines().count() == 4);

        assertThat(one.run("services")).isEqualTo(new CommandResult(0, """
                SERVICE  ADDRESS         NODE  STATE  TLS  SHARD  METADATA
                orders   127.0.0.1:8080  one   ready  no   -      -
                orders   127.0.0.1:8081  two   ready  yes  -      version=2
                reports  127.0.0.1:9100  two   ready  no   -      note=\\u001b[2J\\u000a
                """, ""));
        assertThat(new JsonObject(one.run("services", "--json").out()).getJsonArray("services"))
                .hasSize(2);
    }

    @Test
    void drainsAndResumesAndShowsTheStateAtAnotherMember() {
        LocalNode one = new LocalNode(vertx, "one").start();
        LocalNode two =
                new LocalNode(vertx, "two").seedNodes(one.gossipAddress()).start();
        offer(two, "orders/8081", JsonObject.of("metadata", JsonObject.of("version", "2")));
        LocalNode.await("a provider", () -> one.run("services", "orders").status() == 0);
        assertThat(one.run("members", "--service=orders").out())
                .contains("two", "orders")
                .doesNotContain("one");
        assertThat(one.run("services", "ordres").err()).contains("no offer of 'ordres'", "Did you mean 'orders'?");
        assertThat(one.run("drain", "orders").status()).isOne();
        assertThat(two.run("drain", "--node=one").status()).isOne();

        CommandResult drain = two.run("drain", "--node=two");
        assertThat(drain.out())
                .isEqualTo("orders at 127.0.0.1:8081 is drained; warning: the service has no provider\n");
        assertThat(drain.err()).contains("the drain applies to member two");

        LocalNode.await("the reason", () -> one.run("services", "--all").out().equals("""
                SERVICE  ADDRESS         NODE  STATE    METADATA   REASON
                orders   127.0.0.1:8081  two   drained  version=2  until 'gossip resume'
                """));
        assertThat(one.run("services", "orders").status()).isOne();
        assertThat(one.run("services").out()).hasLineCount(1);
        assertThat(two.run("resume", "orders").status()).isOne();
        CommandResult resume = two.run("resume");
        assertThat(resume.out()).isEqualTo("orders at 127.0.0.1:8081 is ready; providers: 1\n");
        assertThat(resume.err()).contains("the resume applies to member two");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            drain  | {"offers":[],"unconfirmed":[{"node_id":"slow"}]}  | not confirmed by slow
            resume | {"offers":[{"state":"failing"}],"unconfirmed":[]} | not every offer is listed
            """)
    void failsIfAWaitOfTheMemberHasTimedOut(String command, String response, String message) {
        int port = LocalNode.await(vertx.createHttpServer()
                        .requestHandler(request -> request.response().end(response))
                        .listen(0, "127.0.0.1"))
                .actualPort();

        CommandResult run = CommandResult.of(command, "--timeout=60s", "--url=127.0.0.1:" + port);

        assertThat(run.status()).isOne();
        assertThat(run.err()).contains(message);
    }

    @Test
    void showsAnEventBusServiceAndWarnsThatItsLastConsumerStaysInUse() {
        String response = """
                {"unconfirmed":[{"node_id":"old"}],"offers":[{"service":"stock","id":{"node_id":"one"},"address":null,
                "bus":true,"state":"ready","provider":true,"providers":0,"reason":"","tls":false,"metadata":{}}]}
                """;
        int port = LocalNode.await(vertx.createHttpServer()
                        .requestHandler(request -> request.response().end(response))
                        .listen(0, "127.0.0.1"))
                .actualPort();
        String url = "--url=127.0.0.1:" + port;

        assertThat(CommandResult.of("services", "--timeout=60s", url).out()).isEqualTo("""
                SERVICE  ADDRESS    NODE  STATE  TLS  SHARD  METADATA
                stock    event bus  one   ready  -    -      -
                """);
        CommandResult drain = CommandResult.of("drain", "--timeout=60s", url);
        assertThat(drain.status()).isOne();
        assertThat(drain.out()).contains("stock on the event bus", "may still get its messages");
        assertThat(drain.err()).contains("not confirmed by old", "without --add-opens ignores");
    }

    @Test
    void explainsAServerWithoutTheRoute() {
        int port = LocalNode.await(vertx.createHttpServer()
                        .requestHandler(
                                request -> request.response().setStatusCode(404).end())
                        .listen(0, "127.0.0.1"))
                .actualPort();

        CommandResult run = CommandResult.of("services", "--timeout=60s", "--url=127.0.0.1:" + port);

        assertThat(run.status()).isOne();
        assertThat(run.err()).contains("HTTP status 404", "Check that --url points to a running gossip member");
    }
}
