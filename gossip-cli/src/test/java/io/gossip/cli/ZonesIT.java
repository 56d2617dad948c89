/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static io.gossip.cli.LocalNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.GossipNode;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Zones and the Raft group's warnings, as an operator sees them. */
final class ZonesIT {
    private final Vertx vertx = Vertx.vertx();
    private final LocalNode one = new LocalNode(vertx, "one");

    /** Reports a chosen status, so that the output does not depend on an election. */
    private record ReportedGroup(GroupStatus reported) implements GroupPart {
        @Override
        public Future<GroupStatus> status() {
            return Future.succeededFuture(reported);
        }

        @Override
        public Future<Boolean> restart(boolean allowEmpty) {
            return Future.failedFuture(new UnsupportedOperationException());
        }

        @Override
        public Future<Void> leave() {
            return Future.succeededFuture();
        }
    }

    @AfterEach
    void close() {
        await(vertx.close());
    }

    private GossipNode serveOne() {
        GossipNode node = await(GossipNode.start(vertx, one.node));
        await(vertx.deployVerticle(new GossipVerticle(new GossipOptions().setAddressPrefix("one"), node)));
        one.startWeb();
        return node;
    }

    private void joinTwoInAZone() {
        LocalNode two = new LocalNode(vertx, "two").seedNodes(one.gossipAddress());
        two.node.setZone("eu-west-1b");
        two.start();
        await("the zone arrives", () -> one.run("members").out().contains("eu-west-1b"));
    }

    @Test
    void listsZonesInALastColumnOnceAMemberHasOne() {
        GossipNode node = serveOne();
        assertThat(one.run("members").out().lines().findFirst().orElseThrow()).endsWith(" HTTP");

        joinTwoInAZone();

        assertThat(one.run("members").out().lines().map(line -> line.split(" +", -1)[7]))
                .containsExactly("ZONE", "-", "eu-west-1b");
        JsonArray members = new JsonObject(one.run("members", "--json").out()).getJsonArray("members");
        assertThat(members.getJsonObject(0).fieldNames()).doesNotContain("zone");
        assertThat(members.getJsonObject(1).getString("zone")).isEqualTo("eu-west-1b");
        assertThat(await(node.snapshot()).members())
                .map(MemberSnapshot::zone)
                .containsExactly(Optional.empty(), Optional.of("eu-west-1b"));
    }

    @Test
    void ignoresAnAnnouncedZoneThatIsInvalid() {
        GossipNode node = serveOne();
        await(node.withState(access -> access.setReserved(ReservedKeys.ZONE, Optional.of("two words"))));

        joinTwoInAZone();

        assertThat(one.run("members", "--json").out()).doesNotContain("two words");
        assertThat(await(node.snapshot()).members().get(0).zone()).isEmpty();
    }

    @Test
    void showsTheZonesOfVotersAndTheWarningsOfTheGroup() {
        NodeInternals.of(serveOne())
                .registerGroup(new ReportedGroup(new GroupStatus(
                        "g", "one", List.of("one", "two", "lost"), true, false, 0, null, List.of("first", "a\nb"))));
        joinTwoInAZone();

        CommandResult status = CommandResult.of("group", "status", "--timeout", "60s", "--url", one.url());

        assertThat(status.status()).isZero();
        assertThat(status.out().lines())
                .containsExactly(
                        "group:   g",
                        "leader:  one",
                        "voters:  one, two, lost",
                        "live:    one, two",
                        "refused: 0",
                        "zones:   two=eu-west-1b",
                        "durable: no",
                        "warning: first",
                        "warning: a\\u000ab");
    }
}
