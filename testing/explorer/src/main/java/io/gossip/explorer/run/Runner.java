/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofMillis;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.check.Verdict;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Trait;
import io.gossip.explorer.verticles.Workload;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.junit.internal.simulation.Timeline;
import io.gossip.transport.GossipNodeOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** Runs a scenario from its first step to the verdicts. */
public final class Runner {
    /** The time for which the clients go on after the cluster has settled. */
    private static final long CALM_MILLIS = 3_000;

    /** An operation learns its group after it has returned, and a message is judged only if it had the time to arrive. */
    private static final long LAST_WAIT_MILLIS = 1_100;

    /** Vert.x logs these when a start or a stop fails, which faults can cause. The other checkers decide whether it had to. */
    private static final List<String> LIFECYCLE_ERRORS =
            List.of("Failed to initialize clustered Vert.x", "Failed to leave cluster", "Undeploy failed");

    /** Settings other than the defaults. */
    @FunctionalInterface
    public interface Settings {
        /** Changes the options of a member that is about to start. */
        void change(int member, GossipNodeOptions options);
    }

    private final Simulation simulation;
    private final Scenario scenario;
    private final History history = new History();
    private final Cluster cluster;
    private final Clients clients;
    private final Prober prober;
    private final CopyTracker copies;
    private final Findings findings;

    private Runner(Simulation simulation, Scenario scenario, Settings settings) {
        this.simulation = simulation;
        this.scenario = scenario;
        this.cluster = new Cluster(simulation, scenario, settings, history);
        this.findings = new Findings(cluster::now);
        history.hasDisks = scenario.has(Trait.DISKS);
        history.isOrdinary = scenario.has(Trait.ORDINARY);
        this.prober = new Prober(simulation, cluster, history);
        this.copies = new CopyTracker(cluster, history, scenario.seeds().names());
        this.clients = new Clients(simulation, scenario, cluster, prober, copies, history);
    }

    private void watchData() {
        Sampler sampler = new Sampler(simulation, cluster, history, new Monitor(scenario, cluster, history, findings));
        cluster.onStart(started -> {
            copies.follow(started);
            sampler.follow(started);
            prober.follow(started);
            clients.follow(started);
        });
        sampler.start();
    }

    /** Runs a scenario with the settings of its traits. */
    public static Outcome run(Scenario scenario) {
        return run(scenario, (member, options) -> {});
    }

    public static Outcome run(Scenario scenario, Settings settings) {
        return Simulation.call(scenario.randomSeed(), simulation -> new Runner(simulation, scenario, settings).run());
    }

    private Injector playData() {
        watchData();
        Injector injector = new Injector(simulation, scenario, cluster, clients, clients::rush, prober, history);
        if (scenario.has(Trait.OLD)) {
            new Past(simulation, scenario, cluster).create();
        }
        clients.start();
        scenario.steps().forEach(injector::perform);
        simulation.timeline().note("the steps are over");
        Operator operator = new Operator(simulation, scenario, cluster, clients, history);
        History.Recovery recovery = operator.recover();
        history.recovery = recovery;
        audit(recovery.healed());
        operator.crashAndRepair(recovery);
        if (history.rollingRestart != null) {
            simulation.sleep(ofMillis(LAST_WAIT_MILLIS));
        }
        history.ended = cluster.now();
        return injector;
    }

    private Injector playVerticles() {
        Workload workload = new Workload(simulation, history, findings);
        cluster.onStart(started -> started.member()
                .ready()
                .onSuccess(ready -> started.awaitDeployment(workload.deploy(started.member(), started.life())
                        .onSuccess(node -> {
                            if (history.isOrdinary) {
                                prober.probe(started, node);
                            }
                        }))));
        Injector injector = new Injector(simulation, scenario, cluster, clients, workload::rush, prober, history);
        scenario.steps().forEach(injector::perform);
        simulation.timeline().note("the steps are over");
        simulation.sleep(ofMillis((long) Math.max(0, cluster.faultsEnd() - cluster.now()) + 1));
        awaitServing(true);
        cluster.startMissing();
        if (!simulation.runUntil(() -> cluster.data().stream().anyMatch(Application::isServing), Injector.WAIT_LIMIT)) {
            cluster.correctSeeds();
        }
        awaitServing(false);
        simulation.sleep(ofMillis(Checker.SETTLE_MILLIS / 2));
        simulation.timeline().note("audit");
        workload.audit();
        history.ended = cluster.now();
        return injector;
    }

    private void awaitServing(boolean mayBeHeld) {
        for (Application application : cluster.running()) {
            if (!simulation.runUntil(
                    () -> application.isServing()
                            || application.member().hasEnded()
                            || (mayBeHeld && application.isStartHeld()),
                    Injector.WAIT_LIMIT)) {
                history.bugs.add(
                        new History.Bug(application.life(), application.life() + " hangs in its start or stop"));
            }
        }
    }

    private Outcome run() {
        boolean hasVerticles = scenario.has(Trait.VERTICLES);
        Injector injector = hasVerticles ? playVerticles() : playData();
        readLogs();

        Exemptions exemptions = new Exemptions(history);
        Map<Checker, Verdict> verdicts = new EnumMap<>(Checker.class);
        for (Checker checker : Checker.values()) {
            verdicts.put(checker, checker.judges(hasVerticles) ? checker.check(history, exemptions) : new Verdict());
        }
        verdicts.putAll(findings.verdicts());
        return new Outcome(verdicts, injector.fired(), history, simulation.timeline(), simulation.trace());
    }

    private void audit(double healed) {
        double lastChange = history.lives.stream()
                .flatMapToDouble(life -> DoubleStream.of(life.ready, life.ended))
                .filter(time -> time != History.NEVER)
                .reduce(healed, Math::max);
        simulation.sleep(
                ofMillis((long) Math.max(0, lastChange + Checker.SETTLE_MILLIS - cluster.now()) + CALM_MILLIS));
        clients.stop();
        awaitResponses();
        simulation.timeline().note("audit");
        clients.audit();
        awaitResponses();
        clients.auditBus();
        simulation.sleep(ofMillis(LAST_WAIT_MILLIS));
    }

    private void awaitResponses() {
        List<Application> members = cluster.running();
        simulation.runUntil(
                () -> members.stream().allMatch(application -> application.pending() == 0),
                ofMillis(Checker.SETTLE_MILLIS));
    }

    private void readLogs() {
        Map<String, Life> lives = history.lives.stream().collect(Collectors.toMap(life -> life.name, life -> life));
        for (Timeline.Entry entry : simulation.timeline().entries()) {
            Life life = lives.get(entry.member());
            if (life != null && entry.text().contains("entries may be lost")) {
                life.hasReportedLoss = true;
            }
            if (isBug(entry)) {
                StringWriter text =
                        new StringWriter().append(entry.toString().strip()).append('\n');
                if (entry.thrown() != null) {
                    entry.thrown().printStackTrace(new PrintWriter(text));
                }
                history.bugs.add(new History.Bug(life, text.toString()));
            }
        }
    }

    /** {@return whether a line of the log reports an escaped exception, or a bug of the product} */
    public static boolean isBug(Timeline.Entry entry) {
        boolean isError = entry.level().equals(Level.SEVERE) && entry.thrown() != null;
        return entry.text().contains("report this bug")
                || (isError && LIFECYCLE_ERRORS.stream().noneMatch(entry.text()::startsWith));
    }
}
