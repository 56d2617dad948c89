/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.BusCall;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Lookup;
import io.gossip.explorer.history.Offering;
import io.gossip.explorer.history.ServiceCall;
import io.gossip.explorer.history.StateView;
import io.gossip.explorer.scenario.Action;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The application of one process: the two verticles, their readers, its offers and its caller. */
final class Site {
    private static final List<String> SERVICES = List.of(ServiceCall.SERVICE, Lease.SERVICE);
    private static final long REQUEST_MILLIS = 29_000;
    private static final long SMALL_LOG_BYTES = 8_192;

    final Life life;
    final History history;
    final SplittableRandom random;

    private final Workload workload;
    private final Member member;
    private final Workload.Sidecar sidecar;
    private final Comparison comparison;
    private final Subscribers subscribers = new Subscribers();
    private final Caller caller = new Caller(this);
    private final Stock stock = new Stock(this);
    private final Lease lease = new Lease(this);
    private final Operator operator = new Operator(this);
    private final List<Orders> orders = new ArrayList<>();
    private final boolean hasSmallLog;
    private @Nullable Api api;
    private @Nullable GossipNode node;
    private String deployment = "";
    private int nextPort;
    private int waiting;
    private boolean isChanging;
    private boolean isLooking;

    Site(Workload workload, Member member, Life life, Workload.Sidecar sidecar, SplittableRandom random) {
        this.workload = workload;
        this.member = member;
        this.life = life;
        this.sidecar = sidecar;
        this.random = random;
        history = workload.history;
        comparison = new Comparison(life, workload.findings);
        hasSmallLog = random.nextInt(3) == 0;
        nextPort = 8_080 + life.member % 3;
    }

    /** Deploys the web verticle before or after the member, and sets the required key some time after the first offer. */
    Future<GossipNode> deploy(Vertx vertx) {
        api = new Api(vertx);
        GossipWebOptions web = new GossipWebOptions().setPort(Api.PORT);
        if (hasSmallLog) {
            web.setEventLogBytes(SMALL_LOG_BYTES);
        }
        List<Supplier<Future<?>>> steps = new ArrayList<>(List.of(
                () -> vertx.deployVerticle(subscribers),
                () -> vertx.deployVerticle(caller),
                this::deployMember,
                this::addOrders,
                () -> vertx.isClustered() ? stock.deploy() : Future.succeededFuture(),
                () -> vertx.timer(random.nextInt(4) == 0 ? 2_500 : 1),
                this::warmUp));
        steps.add(
                random.nextInt(2, 4),
                () -> vertx.deployVerticle(new GossipWebVerticle(web)).onSuccess(id -> {
                    sidecar.pollers().forEach(poller -> poller.poll(this));
                    sidecar.events().connect(this);
                }));
        Future<?> done = Future.succeededFuture();
        for (Supplier<Future<?>> step : steps) {
            done = done.compose(previous -> step.get());
        }
        return done.map(deployed -> node());
    }

    private Future<?> deployMember() {
        GossipOptions options =
                new GossipOptions().setJsonPublications(true).setRequiredKeys(List.of(Truth.REQUIRED_KEY));
        if (!vertx().isClustered()
                && random.nextBoolean()) { // like Rust members, the others do not mark their first keys
            options.setInitialKeyValues(ReadyTable.initialKeys(random));
        }
        GossipVerticle verticle = new GossipVerticle(
                vertx().isClustered() ? options.setUseManagerNode(true) : options.setNode(life.options));
        return vertx().deployVerticle(verticle).onSuccess(id -> {
            deployment = id;
            if (isRunning()) {
                node = verticle.node();
                workload.lives.put(node.self(), life);
            }
        });
    }

    private Future<?> warmUp() {
        return patiently(() -> service().set(Truth.REQUIRED_KEY, "yes"));
    }

    /** Repeats a request that a frozen node has left without a response for its whole timeout. */
    private Future<?> patiently(Supplier<Future<?>> request) {
        double begun = now();
        return request.get()
                .mapEmpty()
                .recover(failure -> isRunning() && now() - begun >= REQUEST_MILLIS && !history.isFaultless(begun, now())
                        ? patiently(request).mapEmpty()
                        : Future.failedFuture(failure));
    }

    private Future<?> addOrders() {
        Orders added = new Orders(this, nextPort++);
        orders.add(added);
        return added.deploy();
    }

    /** Runs a step in the process. A frozen process collects only a few. */
    void run(Runnable step) {
        if (waiting < 4) {
            waiting++;
            expect(member.call(vertx -> {
                waiting--;
                if (isRunning()) {
                    step.run();
                }
                return Future.succeededFuture();
            }));
        }
    }

    private void expect(Future<?> step) {
        step.onFailure(failure -> {
            if (isRunning()) {
                history.bugs.add(new History.Bug(
                        life, "A step of " + life + " failed at " + History.format(now()) + ": " + failure));
            }
        });
    }

    void call() {
        caller.call();
        if (vertx().isClustered()) {
            stock.call();
        }
    }

    /** Makes one random change. */
    void operate() {
        switch (random.nextInt(32)) {
            case 0 ->
                change(() -> addOrders()
                        .compose(added -> orders.size() > random.nextInt(1, 3)
                                ? orders.remove(0).undeploy()
                                : Future.succeededFuture()));
            case 1 ->
                changeOrders(first -> random.nextBoolean()
                        ? first.withdraw()
                        : orders.remove(0).undeploy().compose(ended -> addOrders()));
            case 2, 3 ->
                changeOrders(first -> {
                    first.toggleHealth();
                    return Future.succeededFuture();
                });
            case 4 -> lease.begin();
            case 5 -> change(() -> patiently(subscribers::subscribeLate));
            case 6, 7, 8 -> sidecar.events().interrupt(random.nextLong(1, random.nextBoolean() ? 500 : 8_000));
            case 9 ->
                ServiceRegistry.create(vertx())
                        .register("storage", 1, life.address + ":" + random.nextInt(9_000, 9_003));
            case 10 -> removeEndedMember();
            case 11 -> {
                // An explicit generation must not be used twice.
                if (!history.isOrdinary && life.options.getGeneration() == null && random.nextInt(3) == 0) {
                    change(this::redeploy);
                }
            }
            case 12 ->
                changeOrders(first -> {
                    first.fallIll();
                    return Future.succeededFuture();
                });
            case 13 -> change(operator::act);
            case 14, 15 -> changeStock(stock::replace);
            case 16, 17 -> changeStock(stock::toggleHealth);
            default -> write();
        }
    }

    private void changeStock(Supplier<Future<?>> step) {
        if (vertx().isClustered()) {
            change(step);
        } else {
            write();
        }
    }

    private void changeOrders(Function<Orders, Future<?>> step) {
        change(() -> step.apply(orders.get(0)));
    }

    /** Begins a step unless another one is in progress, and returns whether it has. */
    boolean change(Supplier<Future<?>> step) {
        if (isChanging) {
            return false;
        }
        isChanging = true;
        expect(step.get().onComplete(done -> isChanging = false));
        return true;
    }

    private Future<?> redeploy() {
        double begun = now();
        workload.note("redeploy the GossipVerticle of " + life);
        life.redeployments.put(begun, History.NEVER);
        return vertx().undeploy(deployment)
                .compose(ended -> vertx().timer(random.nextLong(2, 2_000)))
                .compose(waited -> deployMember())
                .compose(deployed -> warmUp())
                .onSuccess(done -> life.redeployments.put(begun, now()));
    }

    private void removeEndedMember() {
        node().deadNodes()
                .onSuccess(dead -> dead.stream()
                        .filter(identity -> workload.lives.getOrDefault(identity, life).ended != History.NEVER)
                        .findFirst()
                        .ifPresent(service()::remove));
    }

    /** Ignores the results, because a key to delete may not exist. A burst needs several small datagrams. */
    private void write() {
        boolean isBurst = random.nextInt(32) == 0;
        for (int left = isBurst ? 30 : random.nextInt(1, 4); left > 0; left--) {
            String key = "k" + random.nextInt(isBurst ? 30 : 6);
            String value = isBurst
                    ? random.longs(10).mapToObj(Long::toHexString).collect(Collectors.joining())
                    : "v" + random.nextInt(4);
            switch (random.nextInt(8)) {
                case 0, 1 -> service().delete(key);
                case 2 -> service().setWithTtl(key, value);
                case 3 -> service().deleteAfterTtl(key);
                default -> service().set(key, value);
            }
        }
    }

    /** Compares all readers with the truth, and records the providers. */
    void look() {
        if (!isLooking) {
            isLooking = true;
            lookAgain(true);
        }
    }

    private void lookAgain(boolean isFirst) {
        double begun = now();
        node().snapshot().onComplete(snapshot -> {
            if (isRunning() && !life.isRedeployed(begun, now())) {
                Truth truth = truth(ClusterPicture.of(0, snapshot.result()));
                compare(truth);
                if (isFirst) {
                    recordLookup(truth);
                }
            }
            isLooking = !comparison.finish();
            if (isLooking) {
                later(Comparison.GAP_MILLIS, () -> lookAgain(false));
            }
        });
    }

    private void compare(Truth truth) {
        Mirror table = new Mirror().load(truth.picture);
        subscribers.compare(truth, table, comparison);
        // This fault blocks all servers of a host, also on the loopback.
        double blocked = history.disturbances.stream()
                .filter(fault -> fault.step().action() == Action.BLOCK_BUS && fault.hits(life))
                .mapToDouble(Disturbance::to)
                .max()
                .orElse(-1);
        boolean isComplete = discovery().isComplete() || workload.isSettled();
        Map<NodeIdentity, ReadyTable.Row> ready = subscribers.expectedReady(truth);
        for (Poller poller : sidecar.pollers()) {
            if (poller.asked > blocked) {
                Route route = poller.route;
                comparison.add(
                        route.checker(),
                        route.path(),
                        poller.difference(
                                route.needsCompleteView() && !isComplete
                                        ? Stream.of(Route.UNAVAILABLE)
                                        : route.expected().apply(truth, ready)));
            }
        }
        if (sidecar.events().asked > blocked && !sidecar.events().isAbsent()) {
            comparison.add(Checker.EVENT_STREAMS, "the stream", sidecar.events().difference(table));
        }
    }

    private void recordLookup(Truth truth) {
        ServiceRegistry registry = ServiceRegistry.create(vertx());
        List<Lookup.Entry> providers = SERVICES.stream()
                .flatMap(name -> registry.providers(name).stream())
                .map(provider -> new Lookup.Entry(
                        lifeOf(provider.member()),
                        provider.service().type(),
                        provider.host(),
                        registry.metadata(provider).getOrDefault("version", "")))
                .toList();
        history.lookups.add(new Lookup(
                life,
                now(),
                truth.live().map(workload.lives::get).filter(Objects::nonNull).toList(),
                providers,
                workload.isSettled()));
        if (workload.isSettled()) {
            recordStates(truth);
        }
    }

    private void recordStates(Truth truth) {
        Map<Lookup.Entry, String> shown = new LinkedHashMap<>();
        Stream.concat(SERVICES.stream(), Stream.of(BusCall.SERVICE))
                .flatMap(name -> discovery().index().offers(name).stream())
                .filter(offer -> truth.live().anyMatch(offer.member()::equals))
                .forEach(offer -> shown.put(
                        new Lookup.Entry(
                                lifeOf(offer.member()),
                                offer.name(),
                                offer.listing().isBus()
                                        ? lifeOf(offer.member()).address + ":0"
                                        : offer.listing().provider().host(),
                                offer.listing().metadata().getOrDefault("version", "")),
                        offer.state().toString()));
        Map<Lookup.Entry, List<String>> intended = new LinkedHashMap<>();
        orders.forEach(each -> each.addIntendedStates(intended));
        stock.addIntendedStates(intended);
        history.stateViews.add(new StateView(life, now(), shown, intended));
    }

    List<String> intendedStates(String service, boolean isHealthy) {
        if (life.drains.stream().anyMatch(drain -> drain.hides(service, now(), now()))) {
            return List.of("drained");
        }
        return isHealthy ? List.of("ready") : List.of("failing", "starting");
    }

    Life lifeOf(NodeIdentity identity) {
        return Objects.requireNonNull(workload.lives.get(identity));
    }

    Truth truth(ClusterPicture picture) {
        return new Truth(
                picture,
                NodeInternals.of(node()).members(),
                Environment.of(vertx()).nanoTime());
    }

    boolean mayLackEventsSince(double time) {
        return hasSmallLog || time < life.started || life.isRedeployed(time, now());
    }

    Offering offering(String name, int port, String version) {
        Offering offering = new Offering(life, name, port, version, now());
        history.offerings.add(offering);
        return offering;
    }

    Workload.Server serverOf(HttpConnection connection) {
        return workload.serverOf(member.host(), connection);
    }

    void later(long millis, Runnable step) {
        if (isRunning()) {
            vertx().setTimer(millis, timer -> {
                if (isRunning()) {
                    step.run();
                }
            });
        }
    }

    boolean isRunning() {
        return life.leaving == History.NEVER && history.ended == History.NEVER;
    }

    double now() {
        return workload.now();
    }

    Vertx vertx() {
        return Objects.requireNonNull(member.vertx());
    }

    Api api() {
        return Objects.requireNonNull(api);
    }

    Discovery discovery() {
        return Discovery.of(vertx(), new GossipAddresses("gossip"));
    }

    private GossipNode node() {
        return Objects.requireNonNull(node);
    }

    private GossipService service() {
        return GossipService.create(vertx(), "gossip");
    }
}
