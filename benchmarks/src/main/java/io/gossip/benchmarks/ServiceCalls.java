/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the throughput of {@link ServiceRegistry#balancedClient} with that of a plain client that takes fixed addresses in turn. A
 * caller and three routers run in one JVM, with one event loop for the caller and one for the routers. The clients alternate, and a
 * ratio is the median of the ratios of all rounds. A second cluster has the same providers and 1,000 other services.
 * The mode {@code balanced} compares three and a hundred providers instead.
 */
public final class ServiceCalls {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int PROVIDERS = 3;
    private static final int MANY_PROVIDERS = 100;
    private static final int MEMBERS = 10;
    private static final int OTHER_SERVICES = 1_000;
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final String BODY = "x".repeat(100);

    private final Vertx callers = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Vertx servers = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context context = callers.getOrCreateContext();
    private final List<Integer> ports = new ArrayList<>();
    private final int rounds;
    private final long nanos;
    private int completed;
    private int turn;
    private long timeoutMillis = TIMEOUT_MILLIS;

    private ServiceCalls(int rounds, long nanos) {
        this.rounds = rounds;
        this.nanos = nanos;
    }

    /**
     * Prints a Markdown table.
     *
     * @param args the number of rounds, the milliseconds per measurement, and {@code crowded} or {@code balanced}
     */
    public static void main(String[] args) {
        ServiceCalls benchmark =
                new ServiceCalls(Integer.parseInt(args[0]), TimeUnit.MILLISECONDS.toNanos(Long.parseLong(args[1])));
        try {
            if (args[2].equals("balanced")) {
                benchmark.runBalanced();
            } else {
                benchmark.runCrowded();
            }
        } finally {
            benchmark.servers.close().await();
            benchmark.callers.close().await();
        }
    }

    private void startServers(int count) {
        Router router = Router.router(servers);
        router.post("/orders").handler(call -> call.request().body().onSuccess(call::end));
        while (ports.size() < count) {
            ports.add(servers.createHttpServer()
                    .requestHandler(router)
                    .listen(0, LOOPBACK)
                    .await()
                    .actualPort());
        }
    }

    private void runCrowded() {
        startServers(PROVIDERS);
        ServiceRegistry alone = cluster("alone", PROVIDERS, 0);
        ServiceRegistry crowded = cluster("crowded", PROVIDERS, OTHER_SERVICES);
        System.out.println(
                "| protocol | in flight | timeout | plain, requests/s | by name, requests/s | ratio | ratio beside 1,000 other services |");
        System.out.println("| --- | --- | --- | --- | --- | --- | --- |");
        for (HttpVersion version : List.of(HttpVersion.HTTP_1_1, HttpVersion.HTTP_2)) {
            HttpClientOptions options =
                    new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false);
            List<Function<RequestOptions, Future<HttpClientRequest>>> sides = List.of(
                    inTurn(callers.createHttpClient(options, new PoolOptions().setHttp1MaxSize(256)), PROVIDERS),
                    alone.balancedClient("orders", options)::request,
                    crowded.balancedClient("orders", options)::request);
            compare(sides, 64); // to warm up
            String protocol = version == HttpVersion.HTTP_2 ? "| HTTP/2" : "| HTTP/1.1";
            System.out.println(protocol + " | 64 | 10 s | " + compare(sides, 64) + " |");
            System.out.println(protocol + " | 1 | 10 s | " + compare(sides, 1) + " |");
            // The plain client then needs no timer, while the other one still limits its wait for a connection.
            timeoutMillis = -1;
            System.out.println(protocol + " | 64 | none | " + compare(sides, 64) + " |");
            timeoutMillis = TIMEOUT_MILLIS;
        }
    }

    private void runBalanced() {
        startServers(MANY_PROVIDERS);
        System.out.println(
                "| protocol | providers | in flight | plain, requests/s | balancedClient, requests/s | ratio |");
        System.out.println("| --- | --- | --- | --- | --- | --- |");
        for (int providers : List.of(PROVIDERS, MANY_PROVIDERS)) {
            ServiceRegistry services = cluster("of-" + providers + "-", providers, 0);
            for (HttpVersion version : List.of(HttpVersion.HTTP_1_1, HttpVersion.HTTP_2)) {
                HttpClientOptions options =
                        new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false);
                // No request of either client waits for a busy connection.
                HttpClient plain = callers.createHttpClient(options, new PoolOptions().setHttp1MaxSize(256));
                HttpClient balanced = services.balancedClient("orders", options);
                List<Function<RequestOptions, Future<HttpClientRequest>>> sides =
                        List.of(inTurn(plain, providers), balanced::request);
                compare(sides, 64); // to warm up
                String label = (version == HttpVersion.HTTP_2 ? "| HTTP/2 | " : "| HTTP/1.1 | ") + providers;
                System.out.println(label + " | 64 | " + compare(sides, 64) + " |");
                System.out.println(label + " | 1 | " + compare(sides, 1) + " |");
                Future.all(plain.close(), balanced.close()).await();
            }
        }
    }

    private Function<RequestOptions, Future<HttpClientRequest>> inTurn(HttpClient plain, int providers) {
        return request -> plain.request(request.setHost(LOOPBACK).setPort(ports.get(Math.floorMod(turn++, providers))));
    }

    /** Starts a cluster, and returns the registry of its caller once that knows all offers. */
    private ServiceRegistry cluster(String name, int providers, int otherServices) {
        String seed = LOOPBACK + ":" + FreePorts.next();
        ServiceRegistry caller = member(callers, name, seed, seed);
        List<ServiceRegistry> members = IntStream.range(0, MEMBERS)
                .mapToObj(i -> member(servers, name + i, LOOPBACK + ":0", seed))
                .toList();
        for (int i = 0; i < providers; i++) {
            members.get(i % MEMBERS).offer("orders", ports.get(i)).await();
        }
        for (int i = 0; i < otherServices; i++) {
            members.get(i % MEMBERS).offer("other-" + i, ports.get(0)).await();
        }
        Waiting.until(
                () -> caller.providers("orders").size() == providers
                        && IntStream.range(0, otherServices)
                                .noneMatch(i -> caller.providers("other-" + i).isEmpty()),
                () -> "offers are missing");
        return caller;
    }

    private static ServiceRegistry member(Vertx vertx, String name, String address, String seed) {
        GossipNodeOptions node = new GossipNodeOptions()
                .setNodeId(name)
                .setListenAddress(address)
                .addSeedNode(seed);
        vertx.deployVerticle(new GossipVerticle(
                        new GossipOptions().setAddressPrefix(name).setNode(node)))
                .await();
        return ServiceRegistry.create(vertx, name);
    }

    private String compare(List<Function<RequestOptions, Future<HttpClientRequest>>> sides, int inFlight) {
        double[][] rates = new double[rounds][sides.size()];
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i < sides.size(); i++) {
                int side = (round + i) % sides.size();
                rates[round][side] = rate(sides.get(side), inFlight);
            }
        }
        return String.format(
                        Locale.ROOT,
                        "%,.0f | %,.0f",
                        median(rates, round -> round[0]),
                        median(rates, round -> round[1]))
                + IntStream.range(1, sides.size())
                        .mapToObj(side ->
                                String.format(Locale.ROOT, " | %.2f", median(rates, round -> round[side] / round[0])))
                        .collect(Collectors.joining());
    }

    private static double median(double[][] rounds, Function<double[], Double> figure) {
        List<Double> sorted = Stream.of(rounds).map(figure).sorted().toList();
        return (sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2)) / 2;
    }

    private double rate(Function<RequestOptions, Future<HttpClientRequest>> client, int inFlight) {
        completed = 0;
        long start = System.nanoTime();
        List<Future<Void>> loops = new ArrayList<>();
        while (loops.size() < inFlight) {
            Promise<Void> done = Promise.promise();
            context.runOnContext(there -> repeat(client, start, done));
            loops.add(done.future());
        }
        Future.all(loops).await();
        return completed * 1e9 / (double) (System.nanoTime() - start);
    }

    private void repeat(Function<RequestOptions, Future<HttpClientRequest>> client, long start, Promise<Void> done) {
        client.apply(new RequestOptions()
                        .setMethod(HttpMethod.POST)
                        .setURI("/orders")
                        .setTimeout(timeoutMillis))
                .compose(request -> request.send(BODY)
                        .expecting(HttpResponseExpectation.SC_OK)
                        .compose(HttpClientResponse::body))
                .onComplete((body, failure) -> {
                    completed++;
                    if (failure != null || System.nanoTime() - start > nanos) {
                        done.complete(null, failure);
                    } else {
                        repeat(client, start, done);
                    }
                });
    }
}
