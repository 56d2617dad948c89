/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints a scenario in the syntax of {@link ScenarioParser}. Most settings are omitted if they have their default. */
final class ScenarioPrinter {
    private final StringBuilder text = new StringBuilder();

    private ScenarioPrinter() {}

    static String of(Scenario scenario) {
        ScenarioPrinter printer = new ScenarioPrinter();
        printer.head(scenario);
        printer.engine(scenario.engine());
        printer.network(scenario.network());
        scenario.excused().forEach(law -> printer.line("excuse " + law));
        scenario.excusedWhereAffected().forEach(law -> printer.line("excuse " + law + " where-affected"));
        scenario.steps().forEach(s -> printer.line("at " + QuantityFormat.text(s.at()) + " " + of(s.action())));
        scenario.expectations().forEach(e -> printer.line(of(e)));
        return printer.text.toString();
    }

    private void head(Scenario scenario) {
        Scenario defaults = Scenario.builder("x").build();
        line("scenario " + scenario.name());
        unlessDefault(scenario, defaults, s -> "about " + s.about());
        line("members " + scenario.members());
        unlessDefault(scenario, defaults, s -> "seed-nodes " + s.seedNodes());
        unlessDefault(scenario, defaults, s -> "start-every " + QuantityFormat.text(s.startEvery()));
        unlessDefault(scenario, defaults, s -> "keys " + s.initialKeys() + " of " + s.initialValueBytes());
        unlessDefault(scenario, defaults, s -> "node-id-bytes " + s.nodeIdBytes());
        line((scenario.endsEarly() ? "at-most " : "duration ") + QuantityFormat.text(scenario.duration()));
        line("random-seed " + scenario.randomSeed());
    }

    private void engine(EngineSettings engine) {
        EngineSettings defaults = EngineSettings.DEFAULT;
        line("interval " + QuantityFormat.text(engine.interval()));
        unlessDefault(engine, defaults, e -> "protocol " + EngineSettings.word(e.protocol()));
        unlessDefault(engine, defaults, e -> "fanout " + e.fanout());
        unlessDefault(engine, defaults, e -> "push-pause " + QuantityFormat.text(e.pushPause()));
        unlessDefault(engine, defaults, e -> "rust-like " + e.rustLike());
        unlessDefault(engine, defaults, e -> "life-line " + QuantityFormat.text(e.lifeLine()));
        unlessDefault(engine, defaults, e -> "state-limit " + e.stateBytes());
        if (engine.sealed()) {
            line("sealed");
        }
        unlessDefault(
                engine,
                defaults,
                e -> "detector " + QuantityFormat.number(e.phiThreshold()) + " "
                        + QuantityFormat.text(e.initialInterval()));
        unlessDefault(engine, defaults, e -> "detector-rule " + e.detectorRule().word());
        unlessDefault(
                engine,
                defaults,
                e -> "grace " + QuantityFormat.text(e.tombstoneGrace()) + " " + QuantityFormat.text(e.deadNodeGrace()));
        unlessDefault(engine, defaults, e -> "limits " + e.datagramBytes() + " " + e.maxMembers());
        engine.options().forEach((keyword, value) -> line(keyword + " " + value));
    }

    private void network(NetworkSettings network) {
        List<Function<NetworkSettings, NetworkSettings.Change>> settings = List.of(
                n -> new NetworkSettings.Change.ToLoss(n.loss()),
                n -> new NetworkSettings.Change.ToLatency(n.latency()),
                n -> new NetworkSettings.Change.ToDuplicate(n.duplicate()),
                n -> new NetworkSettings.Change.ToReorder(n.reorder(), n.reorderDelay()),
                n -> new NetworkSettings.Change.ToDatagramLimit(n.datagramLimit()));
        settings.forEach(
                setting -> unlessDefault(network, NetworkSettings.DEFAULT, n -> "network " + of(setting.apply(n))));
    }

    private static String of(NetworkSettings.Change change) {
        return switch (change) {
            case NetworkSettings.Change.ToLoss to -> "loss " + of(to.loss());
            case NetworkSettings.Change.ToLatency to -> "latency " + of(to.latency());
            case NetworkSettings.Change.ToDuplicate to -> "duplicate " + QuantityFormat.text(to.share());
            case NetworkSettings.Change.ToReorder to ->
                "reorder " + QuantityFormat.text(to.share()) + " by " + QuantityFormat.text(to.delay());
            case NetworkSettings.Change.ToDatagramLimit to -> "datagram-limit " + to.bytes();
        };
    }

    private static String of(NetworkSettings.Loss loss) {
        return switch (loss) {
            case NetworkSettings.Loss.Uniform uniform -> QuantityFormat.text(uniform.share());
            case NetworkSettings.Loss.Burst burst ->
                "burst " + QuantityFormat.text(burst.enter()) + " " + QuantityFormat.text(burst.leave()) + " "
                        + QuantityFormat.text(burst.within());
            case NetworkSettings.Loss.PerFragment perFragment ->
                "per-fragment " + QuantityFormat.text(perFragment.share()) + " mtu " + perFragment.mtu();
        };
    }

    private static String of(NetworkSettings.Latency latency) {
        return switch (latency) {
            case NetworkSettings.Latency.Constant constant -> QuantityFormat.text(constant.delay());
            case NetworkSettings.Latency.Uniform uniform ->
                QuantityFormat.text(uniform.least()) + ".." + QuantityFormat.text(uniform.most());
            case NetworkSettings.Latency.LogNormal log ->
                "log-normal " + QuantityFormat.text(log.median()) + " " + QuantityFormat.number(log.sigma());
        };
    }

    static String of(Action action) {
        return switch (action) {
            case Action.Write a -> (a.limited() ? "write-ttl " : "write ") + a.who() + " " + a.key() + " " + a.value();
            case Action.Delete a -> "delete " + a.who() + " " + a.key();
            case Action.Writes a ->
                "writes " + QuantityFormat.rate(a.perSecond()) + " for " + QuantityFormat.text(a.forHow()) + " keys "
                        + a.keys();
            case Action.Await a -> "await " + a.who() + " for " + QuantityFormat.text(a.forHow());
            case Action.Network a -> "network " + of(a.change());
            case Action.Partition a ->
                "partition " + a.groups().stream().map(MemberSet::toString).collect(Collectors.joining(" | "));
            case Action.Link a -> "link " + a.from() + " -> " + a.to() + " loss " + QuantityFormat.text(a.loss());
            case Action.Heal _ -> "heal";
            case Action.Crash a -> "crash " + a.who();
            case Action.Restart a -> "restart " + a.who() + (a.sameGeneration() ? " same" : " new");
            case Action.Leave a -> "leave " + a.who();
            case Action.Pause a -> "pause " + a.who() + " for " + QuantityFormat.text(a.forHow());
            case Action.Drift a -> "drift " + a.who() + " by " + QuantityFormat.number(a.factor());
            case Action.Jump a -> "jump " + a.who() + " by " + QuantityFormat.text(a.by());
            case Action.WallJump a -> "wall-jump " + a.who() + " by " + QuantityFormat.text(a.by());
            case Action.Slow a ->
                a.perSecond() == 0
                        ? "fast " + a.who()
                        : "slow " + a.who() + " to " + QuantityFormat.rate(a.perSecond()) + " queue " + a.queue();
            case Action.Forget a -> "forget " + a.who();
            case Action.Churn a ->
                "churn " + QuantityFormat.rate(a.perSecond()) + " for " + QuantityFormat.text(a.forHow()) + " sparing "
                        + a.spared();
            case Action.Hostile a ->
                "hostile " + a.kind().word() + " " + QuantityFormat.rate(a.perSecond()) + " for "
                        + QuantityFormat.text(a.forHow());
        };
    }

    static String of(Expectation expectation) {
        return switch (expectation) {
            case Expectation.Converged e -> "expect converged within " + QuantityFormat.text(e.within());
            case Expectation.NoFalseDeaths _ -> "expect no-false-deaths";
            case Expectation.Spares e -> "expect " + e.who() + " spares " + e.whom();
            case Expectation.Sees e ->
                "at " + QuantityFormat.text(e.at()) + " expect " + e.who()
                        + (e.live() ? " sees-live " : " sees-dead ") + e.seen() + " within "
                        + QuantityFormat.text(e.within());
            case Expectation.Reads e -> {
                String what = e.value() == null ? "nothing" : "value " + e.value();
                yield "at " + QuantityFormat.text(e.at()) + " expect " + e.who() + " reads " + e.owner() + " " + e.key()
                        + " " + what + " within " + QuantityFormat.text(e.within());
            }
        };
    }

    /** Prints a setting unless its line equals the line for the default. */
    private <T> void unlessDefault(T settings, T defaults, Function<T, String> setting) {
        String line = setting.apply(settings);
        if (!line.equals(setting.apply(defaults))) {
            line(line);
        }
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
