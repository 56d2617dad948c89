/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ServiceKeyOwnersResourceTest {
    private static final String STORAGE =
            "{\"type\":\"storage\",\"sharded\":true,\"shard\":2,\"host\":\"127.0.0.1:8080\"}";

    private final WebFixture web = new WebFixture();

    @BeforeEach
    void start() {
        web.node.with(
                provider(1, "a", MemberState.LIVE),
                provider(2, "a", MemberState.LIVE),
                provider(3, "b", MemberState.LIVE),
                provider(4, "a", MemberState.LIVE),
                provider(5, "c", MemberState.DEAD),
                FakeNode.member(FakeNode.SELF, MemberState.LIVE, 1));
        web.start();
    }

    @AfterEach
    void close() {
        web.close();
    }

    private static MemberSnapshot provider(int number, String zone, MemberState state) {
        return FakeNode.member(
                FakeNode.identity("node-" + number, 1, "127.0.0.1:" + number),
                state,
                1,
                entry("gossip:zone", zone, 1),
                entry("service", STORAGE, 2));
    }

    private List<String> owners(String query) {
        return web.get("/api/v1/owners?service=storage&" + query).bodyAsJsonObject().getJsonArray("owners").stream()
                .map(JsonObject.class::cast)
                .map(owner -> owner.getJsonObject("id").getString("node_id") + " " + owner.getString("zone"))
                .toList();
    }

    /** By the test vectors in docs/internals/protocol.md, this key ranks the live members 4, 2, 1, 3. */
    @Test
    void listsReadyProvidersByRankAndZone() {
        assertThat(owners("key=Z%C3%BCrich")).containsExactly("node-4 a");
        assertThat(owners("key=Z%C3%BCrich&limit=100")).containsExactly("node-4 a", "node-3 b", "node-2 a", "node-1 a");
    }

    @Test
    void rejectsInvalidQueriesAndServicesWithoutProviders() {
        for (String query : List.of("key=k", "service=storage", "service=storage&key=k&limit=0")) {
            assertThat(web.get("/api/v1/owners?" + query).statusCode())
                    .as(query)
                    .isEqualTo(400);
        }
        HttpResponse<Buffer> missing = web.get("/api/v1/owners?service=searcher&key=k");
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.bodyAsString()).contains("'searcher' has no ready provider");
    }
}
