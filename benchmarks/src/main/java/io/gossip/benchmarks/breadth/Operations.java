/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.breadth;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.Registration;
import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What {@code benchmarks/breadth.py} calls in the Java API and on the event bus. Each operation returns when it has its result. */
final class Operations {
    private static final int THOUSAND = 1_000;
    private static final int BURST = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Vertx vertx;
    private final Context caller;
    private final int peers;
    private final int keys;
    private final GossipService service;
    private final ServiceRegistry registry;
    private final List<Registration> watchers = new ArrayList<>();
    private @Nullable HttpClient client;
    private @Nullable ClusteredPair pair;
    private @Nullable ClusterPicture imagined;
    private int changes;

    Operations(Vertx vertx, int peers, int keys) {
        this.vertx = vertx;
        this.peers = peers;
        this.keys = keys;
        caller = vertx.getOrCreateContext();
        service = GossipService.create(vertx, "gossip");
        registry = ServiceRegistry.create(vertx);
    }

    Runnable named(String name) {
        return switch (name) {
            case "join" -> this::awaitPeers;
            case "fill" -> () -> write(keys);
            case "set" -> () -> write(1);
            case "burst" -> () -> write(BURST);
            case "get" -> () -> service.get(key()).await();
            case "snapshot" -> after(() -> write(1), () -> service.snapshot().await());
            case "next" -> thousand(() -> require(registry.next("s0")));
            case "where-next" ->
                thousand(() -> require(registry.where("version", "0").next("s0")));
            case "offer-next" -> after(() -> offer("s0"), () -> require(registry.next("s0")));
            case "offer-owner" -> after(() -> offer("s0"), () -> require(registry.owner("s0", "key")));
            case "death-owner" -> deathAndOwner();
            case "call" -> this::call;
            case "offer-call" -> after(() -> offer("changing"), this::call);
            case "watch-providers" -> () -> watch(i -> registry.onProviders("s" + i, providers -> {}));
            case "watch-keys" -> this::watchKeys;
            case "unwatch" -> this::unwatch;
            case "json-set" -> () -> request(JsonObject.of("action", "set", "key", key(), "value", value()));
            case "json-get" -> () -> request(JsonObject.of("action", "get", "key", key()));
            case "json-members" -> after(() -> write(1), () -> request(JsonObject.of("action", "members")));
            case "bus-request" -> pair()::requests;
            case "map-get" -> pair()::reads;
            case "session-read" -> pair()::readAttribute;
            case "session-change" -> pair()::changeAttribute;
            default -> throw new IllegalArgumentException("There is no operation '" + name + "'");
        };
    }

    private static void require(Optional<?> provider) {
        if (provider.isEmpty()) {
            throw new IllegalStateException("The service has no provider");
        }
    }

    private static Runnable after(Runnable change, Runnable read) {
        return () -> {
            change.run();
            read.run();
        };
    }

    private static Runnable thousand(Runnable operation) {
        return () -> IntStream.range(0, THOUSAND).forEach(i -> operation.run());
    }

    private void awaitPeers() {
        ClusterView view = ClusterView.follow(vertx, "gossip").await();
        view.await(this::hasAllOffers, TIMEOUT).await();
        view.close().await();
    }

    private boolean hasAllOffers(ClusterPicture now) {
        return peers
                == now.liveMembers().stream()
                        .filter(member -> member.entries("gossip:service/").size() == Peers.OFFERS_EACH)
                        .count();
    }

    private String key() {
        return "tenant/" + (1_000_000 + ++changes % keys);
    }

    private String value() {
        return "a value of about forty characters, " + changes;
    }

    /** Marks the last value, for which the readers of the event streams wait. */
    private void write(int count) {
        List<Future<?>> writes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            writes.add(service.set(key(), i < count - 1 ? value() : "last " + value()));
        }
        Future.all(writes).await();
    }

    private void offer(String name) {
        registry.offer(name, 9_001, new OfferOptions().putMetadata("build", Integer.toString(++changes)))
                .await();
    }

    /** A real member cannot die a thousand times a second, so this applies the publications of a death and a return in turn. */
    private Runnable deathAndOwner() {
        NodeIdentity victim = imagined().member("peer-0").orElseThrow().identity();
        return () -> {
            ClusterPicture picture = imagined();
            boolean dies = picture.member(victim).orElseThrow().isLive();
            List<NodeIdentity> none = List.of();
            picture = picture.after(new MembersPublication(
                    picture.sequence() + 1,
                    picture.clusterId(),
                    none,
                    dies ? none : List.of(victim),
                    dies ? List.of(victim) : none,
                    none,
                    none,
                    none));
            imagined = picture;
            if (picture.owner("s0", "key").isEmpty() && !dies) {
                throw new IllegalStateException("The service has no owner, although its provider has returned");
            }
        };
    }

    /** {@return a snapshot that shares no index with those of the member} */
    private ClusterPicture imagined() {
        if (imagined == null) {
            imagined = ClusterPicture.fromJson(service.snapshot().await().toJson());
        }
        return imagined;
    }

    private void watchKeys() {
        ClusterView view = ClusterView.follow(vertx, "gossip").await();
        watch(i -> view.onKeys("other/" + i + "/", event -> {}));
        watchers.add(() -> view.close().await());
    }

    private void watch(IntFunction<Registration> watcher) {
        IntStream.range(0, THOUSAND).mapToObj(watcher).forEach(watchers::add);
    }

    private void unwatch() {
        watchers.forEach(Registration::close);
        watchers.clear();
    }

    private void request(JsonObject body) {
        vertx.eventBus().request("gossip.service", body).await();
    }

    private void call() {
        HttpClient balanced = client();
        Promise<Buffer> body = Promise.promise();
        caller.runOnContext(now -> balanced.request(HttpMethod.GET, "/")
                .compose(request -> request.send().compose(HttpClientResponse::body))
                .onComplete(body));
        body.future().await();
    }

    private HttpClient client() {
        if (client == null) {
            int port = vertx.createHttpServer()
                    .requestHandler(request -> request.response().end("ok"))
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            registry.offer("called", port).await();
            client = registry.balancedClient("called");
        }
        return client;
    }

    private ClusteredPair pair() {
        if (pair == null) {
            pair = new ClusteredPair(keys);
        }
        return pair;
    }
}
