/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.WebFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.client.HttpResponse;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks in allocated bytes that other offers and long polls of other data add nothing to a change at a real member. */
class ChangeCostIT {
    private static final int POLLS = 40;

    private final WebFixture web = new WebFixture();
    private final ServiceRegistry registry = ServiceRegistry.create(web.vertx);
    private final GossipService service = GossipService.create(web.vertx, "gossip");
    private int changes;

    @BeforeEach
    void start() {
        GossipNodeOptions node = new GossipNodeOptions().setNodeId("one").setListenAddress("127.0.0.1:0");
        await(web.vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node))));
        web.startWebOnly();
    }

    @AfterEach
    void close() {
        web.close();
    }

    @Test
    void pollsOfOtherServicesAddNothingToAnOffer() {
        for (int i = 0; i < POLLS; i++) {
            await(registry.offer("other" + i, 9_000));
        }
        Offer[] offer = {await(registry.offer("changed", 9_000))};

        List<Future<HttpResponse<Buffer>>> others = assertOthersAreFree(
                "/api/v1/services/changed?format=json", i -> "/api/v1/services/other" + i + "?format=json", () -> {
                    if (changes++ % 2 == 0) {
                        await(offer[0].withdraw());
                    } else {
                        offer[0] = await(registry.offer("changed", 9_000));
                    }
                });

        await(registry.offer("other3", 9_001));
        assertThat(await(others.get(3)).bodyAsJsonObject().getJsonArray("providers"))
                .hasSize(2);
    }

    @Test
    void theOtherOffersOfAMemberAddLittleToAnOffer() {
        long few = leastBytesToOffer(0, 15);
        long many = leastBytesToOffer(15, 150);

        System.out.println("ChangeCostIT: an offer takes " + few + " bytes beside 15, and " + many + " beside 150");
        assertThat(many).isLessThan(few * 3 / 2);
    }

    /** Makes more offers, and measures the last ten. */
    private long leastBytesToOffer(int from, int to) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int i = from; i < to; i++) {
            long before = threads.getTotalThreadAllocatedBytes();
            await(registry.offer("s" + i, 9_000));
            least = i < to - 10 ? least : Math.min(least, threads.getTotalThreadAllocatedBytes() - before);
        }
        return least;
    }

    @Test
    void pollsOfOtherKeysAddNothingToAWrite() {
        List<Future<HttpResponse<Buffer>>> others = assertOthersAreFree(
                "/api/v1/keys?on=data&prefix=changed",
                i -> "/api/v1/members/one/keys?on=data&prefix=other" + i + ":",
                () -> await(service.set("changed", "v" + changes++)));

        await(service.set("other3:a", "v"));
        assertThat(await(others.get(3)).bodyAsJsonObject().getJsonArray("keys")).hasSize(1);
    }

    /** Otherwise each poll could keep its own copy of all keys in the heap. */
    @Test
    void pollsThatAChangeDoesNotWakeLetGoOfTheOldValue() {
        List<String> uris = List.of("/api/v1/members?on=data", "/api/v1/keys?on=data&prefix=other");
        await(service.set("load", "old"));
        WeakReference<KeyMutation> old = new WeakReference<>(await(service.snapshot())
                .member("one")
                .orElseThrow()
                .entry("load")
                .orElseThrow());
        List<Future<HttpResponse<Buffer>>> polls =
                uris.stream().map(uri -> web.hold(HttpMethod.GET, uri)).toList();

        await(service.set("load", "new"));

        await("the old entry is collected", () -> {
            uris.forEach(web::get); // the caches keep the last snapshot that was read
            System.gc();
            return old.get() == null;
        });
        assertThat(polls).noneMatch(Future::isComplete);
    }

    private List<Future<HttpResponse<Buffer>>> assertOthersAreFree(
            String changed, IntFunction<String> other, Runnable change) {
        long alone = web.leastBytesToWake(HttpMethod.GET, changed, change);
        List<Future<HttpResponse<Buffer>>> others = new ArrayList<>();
        for (int i = 0; i < POLLS; i++) {
            others.add(web.hold(HttpMethod.GET, other.apply(i)));
        }

        long beside = web.leastBytesToWake(HttpMethod.GET, changed, change);

        System.out.println("ChangeCostIT: " + alone + " bytes alone, " + beside + " beside " + POLLS + " polls");
        assertThat(beside).isLessThan(alone + POLLS * 500);
        assertThat(others).noneMatch(Future::isComplete);
        return others;
    }
}
