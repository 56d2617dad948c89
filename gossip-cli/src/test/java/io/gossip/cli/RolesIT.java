/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static io.gossip.cli.LocalNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A data member, a lite member and a member without a role, as an operator sees them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RolesIT {
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private final LocalNode front = new LocalNode(vertx, "front");
    private final LocalNode plain = new LocalNode(vertx, "plain");
    private final LocalNode worker = new LocalNode(vertx, "worker");

    @BeforeAll
    void start() {
        startWithConsistentData(front);
        worker.seedNodes(front.gossipAddress()).node.setLiteMember(true);
        startWithConsistentData(worker);
        plain.seedNodes(front.gossipAddress()).start();
    }

    @AfterAll
    void close() {
        await(vertx.close());
    }

    private void startWithConsistentData(LocalNode member) {
        GossipNode node = await(GossipNode.start(vertx, member.node.setExpectedMembers(1)));
        await(ConsistentData.join(node));
        member.serve(node);
    }

    private static void eventually(Runnable assertion) {
        Waiting.untilAsserted(Duration.ofSeconds(GossipProcess.MAX_WAIT_SECONDS), Duration.ofMillis(100), assertion);
    }

    private JsonObject status(LocalNode member) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.url() + "/api/v1/node"))
                .build();
        return new JsonObject(client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }

    private static String groupStatus(LocalNode member) {
        return CommandResult.of("group", "status", "--timeout", "60s", "--url", member.url())
                .out();
    }

    @Test
    void membersListsTheRolesInTheLastColumn() {
        eventually(() -> assertThat(plain.run("members").out().lines().map(line -> line.replaceAll(" .* ", " ")))
                .containsExactly("NODE ROLE", "front data", "plain -", "worker lite"));
    }

    @Test
    void theStatusOfAMemberNamesItsRoleIfItHasOne() {
        eventually(() -> assertThat(status(front).getString("role")).isEqualTo("data"));
        eventually(() -> assertThat(status(worker).getString("role")).isEqualTo("lite"));
        assertThat(status(plain).fieldNames()).contains("self").doesNotContain("role");
    }

    @Test
    void theGroupStatusNamesTheRoleOfTheContactedMember() {
        eventually(() -> assertThat(groupStatus(front)).contains("role:    data\n"));
        eventually(() -> assertThat(groupStatus(worker)).contains("role:    lite\n"));
    }

    @Test
    void theDoctorNamesTheRoleAndCountsTheMembersOfEach() {
        eventually(() ->
                assertThat(worker.run("doctor").out()).startsWith("worker is a lite member (live: 1 data, 1 lite)\n"));
        eventually(() -> assertThat(front.run("doctor", "--json").out()).contains("\"role\":\"data\""));
    }
}
