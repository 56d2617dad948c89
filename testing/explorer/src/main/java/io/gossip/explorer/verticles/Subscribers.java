/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ReadyPublication;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.ServiceCall;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The readers in Java: plain consumers, a view, and the service registry. */
final class Subscribers extends VerticleBase {
    private Mirror early = new Mirror().fromStart();
    private @Nullable Mirror late;
    private final Mirror viewed = new Mirror();
    private final Map<String, ReadyTable> ready = new TreeMap<>();
    private @Nullable ClusterPicture changed;
    private final Map<String, List<ServiceProvider>> watched = new TreeMap<>();

    @Override
    public Future<?> start() {
        for (String address : List.of("gossip.members", "gossip.keys")) {
            vertx.eventBus().<ClusterPublication>localConsumer(address, message -> published(message.body()));
        }
        vertx.eventBus()
                .<JsonObject>localConsumer(
                        "gossip.members.json", message -> offerLate(MembersPublication.fromJson(message.body())));
        vertx.eventBus()
                .<JsonObject>localConsumer(
                        "gossip.keys.json", message -> offerLate(KeysPublication.fromJson(message.body())));
        ReadyTable objects = readyTable("gossip.ready");
        vertx.eventBus()
                .<ReadyPublication>localConsumer(
                        "gossip.ready", message -> objects.take(message.body().toJson()));
        ReadyTable json = readyTable("gossip.ready.json");
        vertx.eventBus().<JsonObject>localConsumer("gossip.ready.json", message -> json.take(message.body()));
        ReadyTable handled = readyTable("onReady");
        ClusterView.follow(vertx).onSuccess(view -> {
            view.onReady(change -> handled.take(change.toJson()));
            viewed.follow(view);
            changed = view.current();
            view.onChange(picture -> changed = picture);
        });
        for (String version : Caller.SELECTIONS) {
            Caller.registry(vertx, version)
                    .onProviders(ServiceCall.SERVICE, providers -> watched.put(version, providers));
        }
        return Future.succeededFuture();
    }

    private ReadyTable readyTable(String name) {
        return ready.computeIfAbsent(name, first -> new ReadyTable());
    }

    private void published(ClusterPublication publication) {
        if (publication.sequence() == 1 && early.violations.isEmpty()) {
            early = new Mirror().fromStart();
            late = null;
        }
        early.next(publication);
    }

    private void offerLate(ClusterPublication publication) {
        if (late != null) {
            late.offer(publication);
        }
    }

    /** Starts a new table from a snapshot, and continues it with the publications in JSON. */
    Future<?> subscribeLate() {
        late = new Mirror();
        return GossipService.create(vertx, "gossip").snapshot().onSuccess(late::load);
    }

    Map<NodeIdentity, ReadyTable.Row> expectedReady(Truth truth) {
        return readyTable("gossip.ready").expected(truth);
    }

    void compare(Truth truth, Mirror table, Comparison comparison) {
        ready.forEach((name, rows) -> comparison.add(Checker.READY_MEMBERS, name, rows.difference(truth)));
        comparison.add(Checker.SUBSCRIBERS, "the consumer", early.difference(table, Set.of()));
        if (late != null) {
            comparison.add(Checker.SUBSCRIBERS, "the late consumer of JSON", late.difference(table, Set.of()));
        }
        comparison.add(Checker.SUBSCRIBERS, "onMembers and onKeys", viewed.difference(table, truth.refilling()));
        comparison.add(
                Checker.SUBSCRIBERS,
                "onChange",
                changed == null ? "has no snapshot" : new Mirror().load(changed).difference(table, Set.of()));
        for (String version : Caller.SELECTIONS) {
            ServiceRegistry registry = Caller.registry(vertx, version);
            List<Truth.Provider> expected = truth.providers(ServiceCall.SERVICE, version);
            List<ServiceProvider> listed = registry.providers(ServiceCall.SERVICE);
            comparison.add(Checker.SUBSCRIBERS, "providers " + version, difference(listed, expected));
            comparison.add(
                    Checker.SUBSCRIBERS,
                    "preferred " + version,
                    difference(registry.preferred(listed), Truth.preferred(expected)));
            comparison.add(
                    Checker.SUBSCRIBERS,
                    "onProviders " + version,
                    difference(watched.getOrDefault(version, List.of()), expected));
        }
    }

    private static @Nullable String difference(List<ServiceProvider> actual, List<Truth.Provider> expected) {
        return Truth.difference(
                actual.stream()
                        .map(provider -> List.of(provider.member(), provider.host()))
                        .collect(Collectors.toSet()),
                expected.stream()
                        .map(provider -> List.of(provider.member(), provider.address()))
                        .collect(Collectors.toSet()));
    }
}
