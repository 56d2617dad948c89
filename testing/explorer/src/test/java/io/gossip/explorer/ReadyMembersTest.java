/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ReadyPublication;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a subscriber of the ready members sees while the keys of another member arrive in many datagrams. */
@Tag("slow")
class ReadyMembersTest {
    private static final int KEYS = 500;

    @Test
    void aMemberIsAddedWithAllInitialKeysAlthoughARelayHasOnlySome() {
        Run.play(run -> {
            List<Fault> cuts = run.joinBesidePartialRelay(true);
            assertThat(run.events).isEmpty();

            cuts.forEach(Fault::end);
            run.sleep(10);

            assertThat(run.events).containsExactly("added 500");
        });
    }

    @Test
    void aMemberWithoutTheMarkIsAddedWithWhatTheRelayHasAndThenUpdated() {
        Run.play(run -> {
            List<Fault> cuts = run.joinBesidePartialRelay(false);
            assertThat(run.events).first().asString().startsWith("added").isNotEqualTo("added 500");

            cuts.forEach(Fault::end);
            run.sleep(10);

            assertThat(run.events).endsWith("updated 500").noneMatch(event -> event.startsWith("removed"));
        });
    }

    @Test
    void aResetChangesAMemberInOneStep() {
        Run.play(run -> {
            Member owner = run.start(run.owner, keys(), run.relay);
            run.start(run.relay, Map.of(), run.relay);
            run.start(run.reader, Map.of(), run.relay);
            run.sleep(10);

            String tooLongToPush = String.join("", keys().values()).substring(0, 1_600);
            // The owner's heartbeats keep arriving, but no request reaches a member that could send the deletion.
            List<Fault> cuts = List.of(run.cut(run.reader, run.owner), run.cut(run.reader, run.relay));
            run.simulation.await(owner.call(vertx -> GossipService.create(vertx).set("k1", tooLongToPush)));
            run.simulation.await(owner.call(vertx -> GossipService.create(vertx).delete("k0")));
            run.sleep(25);
            cuts.forEach(Fault::end);
            run.sleep(10);

            assertThat(run.resets).isPositive();
            assertThat(run.events).containsExactly("added 500", "updated 499");
        });
    }

    @Test
    void aRestartGivesRemovedAndThenAddedWithTheKeys() {
        Run.play(run -> {
            run.start(run.reader, Map.of(), run.reader);
            Member first = run.start(run.owner, keys(), run.reader);
            run.sleep(10);

            first.kill();
            run.start(run.owner, keys(), run.reader);
            run.sleep(10);

            assertThat(run.events).containsExactly("added 500", "removed 500", "added 500");
        });
    }

    private static Map<String, String> keys() {
        Random random = new Random(1);
        Map<String, String> keys = new LinkedHashMap<>();
        for (int i = 0; i < KEYS; i++) {
            byte[] value = new byte[150];
            random.nextBytes(value);
            keys.put("k" + i, Base64.getEncoder().encodeToString(value));
        }
        return keys;
    }

    private static final class Run {
        final Simulation simulation;
        final Host owner;
        final Host relay;
        final Host reader;

        /** What the reader has learned of the owner, with the number of its keys. */
        final List<String> events = new ArrayList<>();

        int resets;

        private Run(Simulation simulation) {
            this.simulation = simulation;
            owner = simulation.addHost("owner");
            relay = simulation.addHost("relay");
            reader = simulation.addHost("reader");
        }

        static void play(Consumer<Run> script) {
            Simulation.run(1, simulation -> script.accept(new Run(simulation)));
        }

        Member start(Host host, Map<String, String> keys, Host seed) {
            Member process = host.startVertx();
            simulation.await(process.ready());
            GossipNodeOptions node = new GossipNodeOptions()
                    .setNodeId(host.equals(owner) ? "owner" : host.gossipAddress())
                    .setListenAddress(host.gossipAddress())
                    .setSeedNodes(List.of(seed.gossipAddress()))
                    .setMaxDatagramBytes(2_500)
                    .setTombstoneGraceMillis(15_000);
            simulation.await(process.call(vertx -> {
                if (host.equals(reader)) {
                    vertx.eventBus().<ReadyPublication>localConsumer("gossip.ready", message -> take(message.body()));
                    vertx.eventBus().<KeysPublication>localConsumer("gossip.keys", message -> {
                        resets +=
                                message.body().reset() && isOwner(message.body().node()) ? 1 : 0;
                    });
                }
                return vertx.deployVerticle(
                        new GossipVerticle(new GossipOptions().setNode(node).setInitialKeyValues(keys)));
            }));
            return process;
        }

        /** The relay fetches the keys over a slow link, and the reader has contact only with the relay. Returns those faults. */
        List<Fault> joinBesidePartialRelay(boolean isInitial) {
            Member first = start(owner, isInitial ? keys() : Map.of(), relay);
            if (!isInitial) {
                simulation.await(first.call(vertx -> Future.all(keys().entrySet().stream()
                        .map(key -> GossipService.create(vertx).set(key.getKey(), key.getValue()))
                        .toList())));
            }
            List<Fault> cuts = List.of(
                    simulation.network().delay(owner, Duration.ofMillis(500)), cut(reader, owner), cut(owner, reader));
            start(relay, Map.of(), relay);
            ClusterView view = simulation.await(start(reader, Map.of(), relay).call(ClusterView::follow));
            simulation.await(() -> view.current()
                    .member("owner")
                    .filter(member -> member.isLive() && member.keyCount() > 0)
                    .isPresent());
            sleep(1);
            MemberPicture partial = view.current().member("owner").orElseThrow();
            assertThat(partial.isLive()).isTrue();
            assertThat(partial.keyCount()).isBetween(1, KEYS - 1);
            return cuts;
        }

        Fault cut(Host from, Host to) {
            return simulation.network().cut(from, to);
        }

        void sleep(int seconds) {
            simulation.sleep(Duration.ofSeconds(seconds));
        }

        private void take(ReadyPublication change) {
            note("removed", change.removed());
            note("added", change.added());
            note("updated", change.updated());
        }

        private void note(String list, List<MemberPicture> members) {
            members.stream()
                    .filter(member -> isOwner(member.identity()))
                    .forEach(member -> events.add(list + " " + member.keyCount()));
        }

        private static boolean isOwner(NodeIdentity member) {
            return member.nodeId().equals("owner");
        }
    }
}
