/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.simulate;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.config.internal.file.BomAwareTextDecoder;
import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.internal.catalogue.Catalogue;
import io.gossip.simulator.internal.explore.ExplorationWaiverTotals;
import io.gossip.simulator.internal.explore.Explorer;
import io.gossip.simulator.internal.report.DetectionReport;
import io.gossip.simulator.internal.report.HtmlReport;
import io.gossip.simulator.internal.report.JsonReport;
import io.gossip.simulator.internal.report.SummaryText;
import io.gossip.simulator.internal.study.DetectionPlan;
import io.gossip.simulator.internal.study.DetectionRow;
import io.gossip.simulator.internal.study.DetectionStudy;
import io.gossip.simulator.internal.study.ScaleRow;
import io.gossip.simulator.internal.study.ScaleStudy;
import io.gossip.simulator.run.RunResult;
import io.gossip.simulator.run.Simulation;
import io.gossip.simulator.scenario.Scenario;
import io.gossip.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code gossip simulate}, which runs whole clusters in virtual time. */
@Command(
        name = "simulate",
        description = "Simulate a cluster with faults in virtual time, and check its invariants.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footer = {
            "",
            "FILE is a scenario file, or the name of a built-in scenario (see --list).",
            "Exit status: 0 all invariants held, 1 an invariant was violated, 2 usage error or invalid scenario."
        })
public final class SimulateCommand implements Callable<Integer> {
    private static final int INVARIANT_VIOLATED = 1;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "the scenario to run")
    @Nullable
    String file;

    @Option(names = "--list", description = "list the built-in scenarios")
    boolean list;

    @Option(
            names = "--explore",
            description = "run random scenarios until one violates an invariant, then shrink and print it")
    boolean explore;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "time limit for --explore (default: 10, or none with --count)")
    @Nullable
    Double minutes;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "maximum number of scenarios for --explore (default: no limit)")
    @Nullable
    Long count;

    @Option(
            names = "--random-seed",
            paramLabel = "S",
            description =
                    "random seed (default: the scenario's; the current time for --explore; 1 for --detection-study)")
    @Nullable
    Long randomSeed;

    @Option(
            names = "--detector",
            paramLabel = "RULE",
            description =
                    "failure detector mode, self-doubting or reference (default: the scenario's; both for --detection-study)")
    @Nullable
    DetectorRule detector;

    @Option(
            names = "--node-defaults",
            description = "run FILE with protocol V2 and the life line, which a node uses by default")
    boolean nodeDefaults;

    @ArgGroup(validate = false)
    StudyOptions study = new StudyOptions();

    @Option(names = "--json", paramLabel = "FILE", description = "write the result as JSON")
    @Nullable
    Path json;

    @Option(names = "--html", paramLabel = "FILE", description = "write the result as an HTML page with plots")
    @Nullable
    Path html;

    @Spec
    @Nullable
    CommandSpec spec;

    private final CommandStreams streams;

    public SimulateCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        int selectedModes = (file != null ? 1 : 0) + (explore ? 1 : 0) + (list ? 1 : 0) + study.selectedModes();
        if (selectedModes != 1) {
            throw usageError("specify exactly one of FILE, --explore, --detection-study, --scale-study and --list");
        }
        if (nodeDefaults && file == null) {
            throw usageError("--node-defaults applies only to a single scenario; remove it, or specify FILE instead of"
                    + " --explore, --detection-study, --scale-study or --list");
        }
        if (study.scale) {
            return studyScale();
        }
        if (list) {
            Catalogue.names()
                    .forEach(name -> streams.out()
                            .println(name + "\t" + Catalogue.read(name).about()));
            return 0;
        }
        if (study.study) {
            return study();
        }
        return explore ? explore() : run(scenario(Objects.requireNonNull(file)));
    }

    private int run(Scenario scenario) {
        Scenario chosen = (nodeDefaults ? scenario.withNodeDefaults() : scenario)
                .toBuilder()
                        .randomSeed(randomSeed == null ? scenario.randomSeed() : randomSeed)
                        .detectorRule(detector == null ? scenario.engine().detectorRule() : detector)
                        .build();
        long start = System.nanoTime();
        RunResult result = Simulation.run(chosen);
        double wallSeconds = (System.nanoTime() - start) / 1e9;
        streams.out().print(SummaryText.of(result));
        streams.out()
                .printf(
                        Locale.ROOT,
                        "  %.1f s of wall time, %.1f virtual seconds per second%n",
                        wallSeconds,
                        result.virtualSeconds() / wallSeconds);
        write(json, JsonReport.of(result) + "\n");
        write(html, HtmlReport.of(result));
        if (!result.passed()) {
            String options = (detector == null ? "" : " --detector " + detector.word())
                    + (nodeDefaults ? " --node-defaults" : "");
            streams.err()
                    .println("replay: gossip simulate " + file + " --random-seed " + chosen.randomSeed() + options);
            streams.err()
                    .println("If the scenario's faults do not explain the violation, please report it as a bug,"
                            + " with the scenario and the replay command.");
        }
        return result.passed() ? 0 : INVARIANT_VIOLATED;
    }

    private int study() {
        DetectionPlan plan;
        try {
            plan = study.plan(detector, randomSeed == null ? 1 : randomSeed);
        } catch (ScenarioException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
        List<DetectionRow> rows = new ArrayList<>();
        long start = System.nanoTime();
        streams.out().print(DetectionReport.header());
        new DetectionStudy(plan, study.protocols().get(0)).run(study.event, row -> {
            rows.add(row);
            streams.out().print(DetectionReport.line(row));
            streams.out().flush();
        });
        streams.err()
                .printf(
                        Locale.ROOT,
                        "%d rows in %.1f s of wall time%n",
                        rows.size(),
                        (System.nanoTime() - start) / 1e9);
        write(json, DetectionReport.json(rows) + "\n");
        return 0;
    }

    private int studyScale() {
        List<Integer> members = study.membersOr(List.of(10, 30, 100, 300));
        if (members.stream().anyMatch(n -> n < 2 || n > 10_000)) {
            throw usageError("--members must be between 2 and 10000, got " + members);
        }
        if (study.nodeIdBytes.stream().anyMatch(n -> n < 1 || n > 1_024)) {
            throw usageError("--node-id-bytes must be between 1 and 1024, got " + study.nodeIdBytes);
        }
        Integer engines = study.realEngines;
        if (engines != null && (engines < 1 || members.stream().anyMatch(n -> engines > n - 2))) {
            throw usageError("--real-engines must be at least 1 and at most --members minus 2, got " + engines
                    + " with --members " + members);
        }
        if (engines != null && study.protocol != null && study.protocol != ProtocolVersion.V2) {
            throw usageError("--real-engines requires protocol v2; use --protocol v2 or omit --protocol");
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        ScaleStudy scaleStudy = new ScaleStudy(threads::getCurrentThreadCpuTime);
        List<String> rows = new ArrayList<>();
        streams.out().print(ScaleRow.HEAD);
        for (int size : members) {
            for (int idBytes : study.nodeIdBytes) {
                for (ProtocolVersion protocol : study.protocols()) {
                    ScaleRow row = engines == null
                            ? scaleStudy.measure(size, idBytes, protocol)
                            : scaleStudy.measureModelled(size, idBytes, engines);
                    streams.out().print(row.markdown());
                    streams.out().flush();
                    rows.add(row.json());
                }
            }
        }
        write(json, "[" + String.join(",\n", rows) + "]\n");
        return 0;
    }

    private int explore() {
        long first = randomSeed != null ? randomSeed : System.currentTimeMillis();
        double maxMinutes = minutes != null ? minutes : count != null ? Double.MAX_VALUE : 10;
        long start = System.nanoTime();
        Explorer.Outcome outcome = new Explorer(seed -> {}, detector == null ? DetectorSettings.DEFAULT_RULE : detector)
                .explore(
                        first,
                        count != null ? count : Long.MAX_VALUE,
                        () -> (System.nanoTime() - start) / 60e9 < maxMinutes);
        double wallSeconds = (System.nanoTime() - start) / 1e9;
        streams.out()
                .printf(
                        Locale.ROOT,
                        "%d scenarios from random seed %d, %.0f virtual seconds in %.1f s%n",
                        outcome.scenarios(),
                        first,
                        outcome.virtualSeconds(),
                        wallSeconds);
        printWaivers(outcome);
        outcome.found().ifPresent(this::printViolation);
        return outcome.found().isPresent() ? INVARIANT_VIOLATED : 0;
    }

    /** Prints to standard error, because scripts read the summary line and the shrunk scenario from standard output. */
    private void printWaivers(Explorer.Outcome outcome) {
        ExplorationWaiverTotals waivers = outcome.waivers();
        double percentPerScenario = 100.0 / Math.max(1, outcome.scenarios());
        streams.err()
                .printf(
                        Locale.ROOT,
                        "waivers: %d scenarios (%.1f %%) with any waiver, %d (%.1f %%) with a whole-run waiver, %.2f %% of member-time waived%n",
                        waivers.scenarios(),
                        waivers.scenarios() * percentPerScenario,
                        waivers.wholeRunScenarios(),
                        waivers.wholeRunScenarios() * percentPerScenario,
                        100 * waivers.memberTimeFraction());
    }

    private void printViolation(Explorer.Found found) {
        streams.out().println("broken: " + found.violation());
        streams.out().println("smallest scenario, breaks: " + found.smallestViolation());
        streams.out().print(found.smallest());
        streams.err().println("replay: " + found.replayCommand());
        streams.err()
                .println("This is a bug in the library or the simulator. Please report it with the replay command.");
        RunResult result = Simulation.run(found.smallest());
        write(json, JsonReport.of(result) + "\n");
        write(html, HtmlReport.of(result));
    }

    private Scenario scenario(String source) {
        try {
            Optional<Scenario> listed = Catalogue.find(source);
            return listed.isPresent()
                    ? listed.get()
                    : Scenario.parse(BomAwareTextDecoder.decode(Files.readAllBytes(Path.of(source))));
        } catch (ScenarioException e) {
            throw usageError(source + ": " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            throw usageError("cannot read " + source + ": " + FailureMessageFormatter.reason(e)
                    + ". Pass a scenario file, or a name from 'gossip simulate --list'");
        }
    }

    private static void write(@Nullable Path target, String text) {
        if (target != null) {
            try {
                Files.writeString(target, text, StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new CommandException(FailureMessageFormatter.cannotWrite(target, e), e);
            }
        }
    }

    private ParameterException usageError(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
