/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import io.vertx.core.http.HttpMethod;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks in allocated bytes that the poll of the ready members wakes at a cost that hardly depends on the number of keys. */
@Tag("slow")
class ReadyPollCostTest {
    private static final int MEMBERS = 100;

    private long version = 1_000_000;

    /** The first prefix selects ten keys of each member. The second selects all, so HEAD leaves out the body, which must grow. */
    @ParameterizedTest
    @CsvSource({"GET, shard:100", "HEAD, shard:"})
    void aHundredTimesTheKeysCostAtMostTwiceAsMuch(String method, String prefix) {
        long large = bytesToWake(HttpMethod.valueOf(method), prefix, 100_000);
        long small = bytesToWake(HttpMethod.valueOf(method), prefix, 1_000);

        System.out.println("ReadyPollCostTest: " + small + " and " + large + " bytes for " + method);
        assertThat(large).isLessThanOrEqualTo(2 * small);
    }

    private long bytesToWake(HttpMethod method, String prefix, int keys) {
        KeyMutation[] entries = IntStream.range(0, keys / MEMBERS)
                .mapToObj(i -> FakeNode.entry("shard:" + (1_000 + i), "open", i + 1))
                .toArray(KeyMutation[]::new);
        try (WebFixture web = new WebFixture()) {
            web.node.with(IntStream.range(0, MEMBERS)
                    .mapToObj(i -> FakeNode.member(identity(i), MemberState.LIVE, 1, entries))
                    .toArray(MemberSnapshot[]::new));
            web.start();
            return web.leastBytesToWake(
                    method,
                    "/api/v1/members?state=ready&on=data&keys=" + prefix,
                    () -> web.node.publish("shard:1005", "v" + ++version, version));
        }
    }

    private static NodeIdentity identity(int index) {
        return index == 0 ? FakeNode.SELF : FakeNode.identity("m" + index, 1, "127.0.0.1:" + index);
    }
}
