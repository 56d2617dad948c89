/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.junit.internal.agent.Agent;
import io.gossip.junit.internal.agent.ClockHooks;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the blocks of the manual on whole members, each on its own host, in virtual time.
 *
 * <p>A recipe that works once can still fail after a restart, or when tombstones expire after ten minutes. So {@link #check} asserts
 * what the page promises, restarts each member, lets eleven minutes pass, and asserts it again. The last member is killed, and the
 * others stop gracefully. A printed stack trace or a logged error fails the test.
 *
 * <p>A member reads its settings from the variables of its simulated process. The options of a cluster manager are created outside
 * the member, where {@code ofProcess()} reads the real system properties, so the settings are put there too.
 */
public final class ManualCluster {
    /** The port of the application's own HTTP server. */
    public static final int PORT = 8080;

    /** The time for a change to reach all members. */
    static final Duration SETTLING = Duration.ofSeconds(5);

    /** What runs the member. */
    public enum Setup {
        VERTICLES,
        MANAGER
    }

    private final Setup setup;
    private final List<String> names;
    private final Map<String, String> settings = new TreeMap<>(Map.of("seed", "members.test:7280"));
    private final List<Function<App, Future<String>>> deployments = new ArrayList<>();
    private final Map<String, App> apps = new LinkedHashMap<>();
    private final List<String> allowedFailures = new ArrayList<>();
    private Supplier<GossipNodeOptions> managerOptions = GossipNodeOptions::ofProcess;
    private Consumer<GossipClusterManager> managerSetup = manager -> {};
    private @Nullable Run run;
    private boolean hasRestarted;

    private record Run(Simulation simulation, Console console, Vertx outside, WebClient web) {}

    private ManualCluster(Setup setup, String... names) {
        this.setup = setup;
        this.names = List.of(names);
    }

    /** {@return members with these node ids, which first deploy a {@code GossipVerticle}} */
    public static ManualCluster of(Setup setup, String... names) {
        return bare(setup, names)
                .deploy(1, app -> app.vertx().deployVerticle(new GossipVerticle(GossipOptions.ofProcess())));
    }

    /** {@return processes without a {@code GossipVerticle}, for blocks that deploy their own or need none} */
    public static ManualCluster bare(Setup setup, String... names) {
        return new ManualCluster(setup, names);
    }

    /** Adds a setting of all processes, such as {@code expected-members}. */
    public ManualCluster set(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** Allows error output with this text, for an application whose own requests can be open at the kill. */
    public ManualCluster allowFailure(String text) {
        allowedFailures.add(text);
        return this;
    }

    /** Sets how each process creates and prepares its cluster manager. */
    public ManualCluster manager(Supplier<GossipNodeOptions> options, Consumer<GossipClusterManager> prepare) {
        managerOptions = options;
        managerSetup = prepare;
        return this;
    }

    /** Adds a verticle with this {@code start()}, which each process deploys after the earlier ones. */
    public ManualCluster deploy(int instances, Function<App, Future<?>> start) {
        deployments.add(app -> app.vertx()
                .deployVerticle(
                        () -> new VerticleBase() {
                            @Override
                            public Future<?> start() {
                                return start.apply(app);
                            }
                        },
                        new DeploymentOptions().setInstances(instances)));
        return this;
    }

    /** Runs the cluster, and asserts the promises before and after the restarts. */
    public void check(Consumer<ManualCluster> promises) {
        Agent.install();
        try (Console console = new Console()) {
            Simulation.run(1, simulation -> {
                // vertx-web looks for an unknown session until the system clock has advanced.
                ClockHooks.redirect(() -> Instant.EPOCH.plusNanos(simulation.nowNanos()), false);
                Member outside = simulation.addHost("outside").startVertx();
                simulation.await(outside.ready());
                Vertx vertx = Objects.requireNonNull(outside.vertx());
                run = new Run(
                        simulation,
                        console,
                        vertx,
                        WebClient.create(
                                vertx,
                                new WebClientOptions().setKeepAlive(false).setFollowRedirects(false)));
                List<Host> hosts = names.stream().map(simulation::addHost).toList();
                simulation.nameServer().put("members.test", () -> hosts);
                start(hosts);
                if (setup == Setup.MANAGER) {
                    simulation.sleep(GossipNodeOptions.DEFAULT_LOCK_LEASE); // the first Raft group waits for it
                }
                verify(promises);
                for (String name : names) {
                    if (name.equals(names.get(names.size() - 1))) {
                        app(name).process().kill();
                    }
                    restart(name);
                }
                hasRestarted = true;
                simulation.sleep(Duration.ofMinutes(11));
                verify(promises);
            });
        } finally {
            settings.keySet().forEach(key -> System.clearProperty("gossip." + key));
        }
    }

    private void verify(Consumer<ManualCluster> promises) {
        try {
            promises.accept(this);
            assertThat(run().console().failures(allowedFailures))
                    .as("printed failures")
                    .isEmpty();
            assertThat(simulation().timeline().entries())
                    .filteredOn(entry -> entry.level().equals(Level.SEVERE))
                    .as("logged errors")
                    .isEmpty();
        } catch (AssertionError broken) {
            throw new AssertionError(
                    (hasRestarted ? "After" : "Before") + " the restarts: " + broken.getMessage() + "\n"
                            + run().console().failures(List.of()) + "\n"
                            + simulation().timeline(),
                    broken);
        }
    }

    /** Stops these members together, unless they have ended, and starts them again. */
    public void restart(String... members) {
        List<Member> processes =
                Stream.of(members).map(name -> app(name).process()).toList();
        await(Future.all(processes.stream().map(Member::stop).toList()));
        start(processes.stream().map(Member::host).toList());
    }

    private void start(List<Host> hosts) {
        for (Host host : hosts) {
            useSettingsOf(host);
            apps.put(host.toString(), new App(simulation(), launch(host), run().console()));
        }
        for (Host host : hosts) {
            App app = app(host.toString());
            await(app.process().ready());
            deployments.forEach(deployment -> app.call(vertx -> deployment.apply(app)));
        }
        settle();
    }

    private Member launch(Host host) {
        if (setup == Setup.VERTICLES) {
            return host.startVertx();
        }
        Member process = host.start(managerOptions.get());
        managerSetup.accept(process.manager());
        return process;
    }

    private void useSettingsOf(Host host) {
        settings.put("node-id", host.toString());
        settings.forEach((key, value) -> {
            System.setProperty("gossip." + key, value);
            host.setVariable("GOSSIP_" + key.replace('-', '_').toUpperCase(Locale.ROOT), value);
        });
    }

    /** {@return whether the promises are being asserted for the second time} */
    public boolean hasRestarted() {
        return hasRestarted;
    }

    /** {@return the current process of a member} */
    public App app(String name) {
        return Objects.requireNonNull(apps.get(name), name);
    }

    public List<App> apps() {
        return List.copyOf(apps.values());
    }

    /** {@return a Vert.x instance on a host that is not a member} */
    public Vertx outside() {
        return run().outside();
    }

    /** {@return a client of that instance, which opens a connection for each request and so reaches every instance of a server} */
    public WebClient web() {
        return run().web();
    }

    /** Sends a GET from outside to the application's own server. */
    public HttpResponse<Buffer> get(App app, String path) {
        return await(web().get(PORT, app.address(), path).send());
    }

    public <T extends @Nullable Object> T await(Future<T> future) {
        return simulation().await(future);
    }

    /** Lets changes reach all members. */
    public void settle() {
        simulation().sleep(SETTLING);
    }

    public Simulation simulation() {
        return run().simulation();
    }

    private Run run() {
        return Objects.requireNonNull(run, "the cluster runs only within check");
    }
}
