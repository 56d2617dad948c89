/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ReadyPublication;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.ShutdownHook;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A sharded service. Indexers announce their shards in keys. A coordinator keeps a table of them, calls the owner of a customer, and
 * searches at all indexers. A program outside the JVM keeps the same table. Run each line in a terminal of its own:
 *
 * <pre>
 * examples/run ShardedSearch coordinator
 * examples/run ShardedSearch indexer 1 2
 * examples/run ShardedSearch indexer 2 3
 * python3 examples/watch_shards.py http://127.0.0.1:10000
 * </pre>
 *
 * <p>Then stop an indexer, and start it with other shards. Both tables follow, and no call fails.
 */
public final class ShardedSearch {
    private static final String SERVICE = "search";
    private static final String PREFIX = "shard:";

    private ShardedSearch() {}

    /**
     * Runs one member until the process is stopped.
     *
     * @param args {@code coordinator}, or {@code indexer} and its shards
     */
    public static void main(String[] args) {
        if (!String.join(" ", args).matches("coordinator|indexer( \\d{1,9})+")) {
            System.err.println("usage: examples/run ShardedSearch coordinator | indexer SHARD...");
            System.exit(2);
        }
        long[] shards = Stream.of(args).skip(1).mapToLong(Long::parseLong).toArray();
        Vertx vertx = Vertx.vertx();
        ShutdownHook.install(vertx);
        try {
            vertx.deployVerticle(
                            shards.length == 0
                                    ? new Coordinator(vertx)
                                    : new Indexer(GossipOptions.ofProcess(), shards))
                    .await();
        } catch (Exception failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
        }
    }

    private static final class Indexer extends VerticleBase {
        private final GossipOptions options;
        private final long[] shards;

        Indexer(GossipOptions options, long[] shards) {
            this.options = options;
            this.shards = shards;
        }

        @Override
        public Future<?> start() {
            // The others see a member together with its initial keys.
            Map<String, String> keys = new TreeMap<>();
            LongStream.of(shards).forEach(shard -> keys.put(PREFIX + shard, "open"));
            GossipVerticle member = new GossipVerticle(options.setInitialKeyValues(keys));

            return vertx.deployVerticle(member)
                    .compose(joined -> serve(member.node().self()))
                    .compose(server ->
                            ServiceRegistry.create(vertx).offer(SERVICE, server, new OfferOptions().setShards(shards)));
        }

        private Future<HttpServer> serve(NodeIdentity self) {
            Router router = Router.router(vertx);
            router.get("/customers/:id").handler(request -> request.end(self.nodeId()));
            router.get("/search")
                    .handler(request -> request.end(self.nodeId() + " searched " + shards.length + " shards"));
            return vertx.createHttpServer()
                    .requestHandler(router)
                    .listen(0, self.gossipAddress().host());
        }
    }

    private static final class Coordinator extends VerticleBase {
        private static final long INTERVAL_MILLIS = Long.getLong("interval", 3_000);
        private static final long TIMEOUT_MILLIS = 60_000;

        private final ServiceRegistry services;

        Coordinator(Vertx vertx) {
            services = ServiceRegistry.create(vertx);
        }

        @Override
        public Future<?> start() {
            return vertx.deployVerticle(new GossipWebVerticle())
                    .compose(serving -> vertx.deployVerticle(new GossipVerticle()))
                    .compose(joined -> ClusterView.follow(vertx))
                    .onSuccess(view -> {
                        view.onReady(PREFIX, change -> System.out.println("table: " + table(change)));
                        keepCalling(services.balancedClient(SERVICE));
                    });
        }

        /** Returns the members that hold each shard. */
        private static Map<String, List<String>> table(ReadyPublication change) {
            Map<String, List<String>> table = new TreeMap<>();
            for (MemberPicture member : change.members()) {
                for (String shard : member.values(PREFIX).keySet()) {
                    table.computeIfAbsent(shard, first -> new ArrayList<>())
                            .add(member.identity().nodeId());
                }
            }
            return table;
        }

        private void keepCalling(HttpClient search) {
            get(search, new RequestOptions().setURI("/customers/acme").setRoutingKey("acme"))
                    .onSuccess(owner -> System.out.println("owner of acme: " + owner))
                    .compose(owner -> searchEverywhere(search))
                    .onSuccess(results -> System.out.println("results: " + results))
                    .onFailure(failure -> System.out.println("failed: " + failure))
                    .onComplete(done -> vertx.setTimer(INTERVAL_MILLIS, due -> keepCalling(search)));
        }

        private Future<List<String>> searchEverywhere(HttpClient search) {
            List<Future<String>> results = services.providers(SERVICE).stream()
                    .map(provider -> searchAt(search, provider))
                    .toList();
            return Future.all(results).map(all -> all.list());
        }

        /** An indexer can stop between the lookup and the call. It is then no longer part of the service, and gets no request. */
        private Future<String> searchAt(HttpClient search, ServiceProvider provider) {
            return get(search, new RequestOptions().setURI("/search").setServer(provider))
                    .recover(failure -> failure instanceof ConnectException
                                    && !services.providers(SERVICE).contains(provider)
                            ? Future.succeededFuture(provider.member().nodeId() + " has gone")
                            : Future.failedFuture(failure));
        }

        private static Future<String> get(HttpClient search, RequestOptions options) {
            return search.request(options.setTimeout(TIMEOUT_MILLIS))
                    .compose(request -> request.send()
                            .expecting(HttpResponseExpectation.SC_OK)
                            .compose(HttpClientResponse::body))
                    .map(Buffer::toString);
        }
    }
}
