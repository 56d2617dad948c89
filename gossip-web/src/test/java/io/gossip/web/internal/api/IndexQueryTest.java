/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.testkit.RandomSeed;
import io.gossip.web.RandomCluster;
import io.gossip.web.internal.rendering.DataDigest;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IndexQueryTest {
    /** The tag is a digest of the whole text in every release, because a poller may move between them. */
    @Test
    void documentsAndTagsEqualThoseThatAreEncodedFromNothing() {
        Random random = new Random(RandomSeed.get());
        List<IndexQuery> queries = new ArrayList<>();
        for (String name : Arrays.asList(null, "s0", "s1", "unknown")) {
            queries.add(new OfferQuery(name));
            for (Selection selection : List.of(Selection.ALL, Selection.ALL.where("version", "ü1"))) {
                queries.add(new ServiceQuery(name, selection, false));
                queries.add(new ServiceQuery(name, selection, true));
            }
        }
        Map<List<Object>, String> byIdentity = new HashMap<>();
        ClusterPicture picture = RandomCluster.first();
        for (int step = 0; step < 300; step++) {
            picture = picture.after(RandomCluster.after(picture, random));
            ProviderIndex index = PictureInternals.index(picture);
            ProviderIndex fresh = PictureInternals.index(ClusterPicture.fromJson(picture.toJson()));
            for (IndexQuery query : queries) {
                String expected = Json.encode(naive(query, fresh));
                RenderedJsonDocument document = query.render(index);
                Buffer body = Buffer.buffer();
                document.body().buffers().forEach(body::appendBuffer);

                assertThat(body.toString()).isEqualTo(expected);
                assertThat(document.tag())
                        .isEqualTo(query.tag(index))
                        .isEqualTo(DataDigest.of(expected).tag());
                assertThat(byIdentity.computeIfAbsent(List.of(query, query.identity(index)), first -> expected))
                        .isEqualTo(expected);
            }
        }
        assertThat(byIdentity.values()).anyMatch(text -> text.contains("ü1"));
    }

    private static Object naive(IndexQuery query, ProviderIndex index) {
        String name = query.name();
        JsonArray elements = new JsonArray((name == null ? RandomCluster.SERVICES : List.of(name))
                .stream().flatMap(service -> query.elements(index, service)).toList());
        if (query instanceof ServiceQuery services) {
            if (services.forPrometheus()) {
                return elements;
            }
            return name == null ? JsonObject.of("services", elements) : elements.getJsonObject(0);
        }
        return JsonObject.of("offers", elements);
    }
}
