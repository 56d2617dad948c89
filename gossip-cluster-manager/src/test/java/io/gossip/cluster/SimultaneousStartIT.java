/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Members that start simultaneously, each with all of them as seed nodes. */
class SimultaneousStartIT {
    private static final int MEMBERS = 3;
    private static final int ROUNDS = Integer.getInteger("gossip.startRounds", 5);

    @Test
    void allMembersKnowAllConsumersWhenTheLastIsReady() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            List<String> addresses = new ArrayList<>();
            while (addresses.size() < MEMBERS) {
                addresses.add("127.0.0.1:" + ClusterManagers.freePort());
            }
            List<Vertx> ready = await(Future.all(addresses.stream()
                            .map(address -> start(address, addresses))
                            .toList())
                    .map(all -> all.<Vertx>list()));

            List<Future<String>> replies = new ArrayList<>();
            for (Vertx from : ready) {
                for (String to : addresses) {
                    replies.add(from.eventBus().<String>request(to, "").map(Message::body));
                }
            }
            assertThat(replies)
                    .as("round %s", round)
                    .allSatisfy(reply -> assertThat(await(reply)).isEqualTo("here"));
            for (Vertx vertx : ready) {
                await(vertx.close());
            }
        }
    }

    /** Starts a member with a consumer whose event bus address is the member's gossip address. */
    private static Future<Vertx> start(String address, List<String> seedNodes) {
        GossipNodeOptions options =
                new GossipNodeOptions().setListenAddress(address).setSeedNodes(seedNodes);
        return Vertx.builder()
                .withClusterManager(new GossipClusterManager(options))
                .buildClustered()
                .compose(vertx -> vertx.eventBus()
                        .consumer(address, request -> request.reply("here"))
                        .completion()
                        .map(vertx));
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
