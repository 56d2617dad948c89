/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.index.StatesKey;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.testkit.RandomSeed;
import io.gossip.web.RandomCluster;
import io.gossip.web.internal.diagnosis.Facts.Offer;
import io.gossip.web.internal.rendering.DataDigest;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the documents about 10,000 offers of 1,000 services, and that they cost what has changed. */
class LargeDocumentsTest {
    private static final int SERVICES = 1_000;
    private static final int PORTS = 10;
    private static final int CHANGES = 20;

    private final IndexQuery query = new ServiceQuery(null, Selection.ALL, false);
    private ClusterPicture picture = RandomCluster.first();
    private long version;

    @BeforeEach
    void offerAll() {
        apply(List.of(set("ready", "yes")));
        apply(IntStream.range(0, SERVICES * PORTS)
                .mapToObj(i -> offer("s" + i / PORTS, 1 + i % PORTS, 0))
                .toList());
    }

    @Test
    void aChangeLeavesMostOfTheDocumentInTheChunksOfTheFormerOne() {
        SharedResponseChunks before = query.render(index()).body();
        long copied = 0;

        for (int step = 1; step <= CHANGES; step++) {
            apply(List.of(offer("s" + step * 47, 1, step)));
            SharedResponseChunks after = query.render(index()).body();
            Set<Buffer> known = Collections.newSetFromMap(new IdentityHashMap<>());
            known.addAll(before.buffers());
            copied += after.buffers().stream()
                    .filter(chunk -> !known.contains(chunk))
                    .mapToLong(Buffer::length)
                    .sum();
            before = after;
        }

        assertThat(before.length()).isGreaterThan(1_000_000);
        assertThat(copied / CHANGES).isLessThan(before.length() / 10);
    }

    @Test
    void theDocumentFollowsServicesThatComeChangeAndGo() {
        Random random = new Random(RandomSeed.get());
        for (int step = 1; step <= 10; step++) {
            List<KeyChange> changes = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                String name = "s" + random.nextInt(SERVICES * 3 / 2);
                boolean goes = random.nextBoolean();
                for (int port = 1 + random.nextInt(2); port <= PORTS; port++) {
                    KeyChange offer = offer(name, port, step);
                    changes.add(goes ? new KeyChange(offer.key(), "", ++version, KeyChange.Kind.DELETED) : offer);
                }
            }
            apply(changes);
            ProviderIndex index = index();
            String expected = Json.encode(Map.of(
                    "services",
                    index.names().stream()
                            .flatMap(name -> query.elements(index, name))
                            .toList()));

            RenderedJsonDocument document = query.render(index);

            Buffer body = Buffer.buffer();
            document.body().buffers().forEach(body::appendBuffer);
            assertThat(body.toString().equals(expected)).as("step %d", step).isTrue();
            assertThat(document.tag()).isEqualTo(DataDigest.of(expected).tag());
        }
    }

    @Test
    void theDiagnosisGetsOnlyTheOffersOfServicesThatItMayReport() {
        apply(List.of(offer("api_gateway", 1, 0), set(StatesKey.KEY, "{\"s7/11\":{\"state\":\"failing\"}}")));

        List<Offer> offers = MemberSummaryRenderer.listed(picture).get(0).offers();

        assertThat(offers).hasSize(1 + PORTS + 1).extracting(Offer::service).containsOnly("api_gateway", "s7");
    }

    private ProviderIndex index() {
        return PictureInternals.index(picture);
    }

    private void apply(List<KeyChange> changes) {
        picture = picture.after(
                new KeysPublication(picture.sequence() + 1, "c", picture.self(), false, version, 0, changes));
    }

    private KeyChange offer(String name, int port, int build) {
        return set(
                OfferKey.PREFIX + name + "/" + port,
                new ServiceInfo(name, false, 0, "127.0.0.1:" + port)
                        .toJson()
                        .put("metadata", Map.of("build", "b" + build))
                        .encode());
    }

    private KeyChange set(String key, String value) {
        return new KeyChange(key, value, ++version, KeyChange.Kind.SET);
    }
}
