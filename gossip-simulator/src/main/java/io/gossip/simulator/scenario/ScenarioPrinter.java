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
        if (change instanceof NetworkSettings.Change.ToLoss to) {
            return "loss " + of(to.loss());
        } else if (change instanceof NetworkSettings.Change.ToLatency to) {
            return "latency " + of(to.latency());
        } else if (change instanceof NetworkSettings.Change.ToDuplicate to) {
            return "duplicate " + QuantityFormat.text(to.share());
        } else if (change instanceof NetworkSettings.Change.ToReorder to) {
            return "reorder " + QuantityFormat.text(to.share()) + " by " + QuantityFormat.text(to.delay());
        } else if (change instanceof NetworkSettings.Change.ToDatagramLimit to) {
            return "datagram-limit " + to.bytes();
        }
        throw new AssertionError("unhandled change: " + change + "; please report this bug");
    }

    private static String of(NetworkSettings.Loss loss) {
        if (loss instanceof NetworkSettings.Loss.Uniform uniform) {
            return QuantityFormat.text(uniform.share());
        } else if (loss instanceof NetworkSettings.Loss.Burst burst) {
            return "burst " + QuantityFormat.text(burst.enter()) + " " + QuantityFormat.text(burst.leave()) + " "
                    + QuantityFormat.text(burst.within());
        } else if (loss instanceof NetworkSettings.Loss.PerFragment perFragment) {
            return "per-fragment " + QuantityFormat.text(perFragment.share()) + " mtu " + perFragment.mtu();
        }
        throw new AssertionError("unhandled loss: " + loss + "; please report this bug");
    }

    private static String of(NetworkSettings.Latency latency) {
        if (latency instanceof NetworkSettings.Latency.Constant constant) {
            return QuantityFormat.text(constant.delay());
        } else if (latency instanceof NetworkSettings.Latency.Uniform uniform) {
            return QuantityFormat.text(uniform.least()) + ".." + QuantityFormat.text(uniform.most());
        } else if (latency instanceof NetworkSettings.Latency.LogNormal log) {
            return "log-normal " + QuantityFormat.text(log.median()) + " " + QuantityFormat.number(log.sigma());
        }
        throw new AssertionError("unhandled latency: " + latency + "; please report this bug");
    }

    static String of(Action action) {
        if (action instanceof Action.Write a) {
            return (a.limited() ? "write-ttl " : "write ") + a.who() + " " + a.key() + " " + a.value();
        }
        if (action instanceof Action.Delete a) return "delete " + a.who() + " " + a.key();
        if (action instanceof Action.Writes a) {
            return "writes " + QuantityFormat.rate(a.perSecond()) + " for " + QuantityFormat.text(a.forHow()) + " keys "
                    + a.keys();
        }
        if (action instanceof Action.Await a) return "await " + a.who() + " for " + QuantityFormat.text(a.forHow());
        if (action instanceof Action.Network a) return "network " + of(a.change());
        if (action instanceof Action.Partition a) {
            return "partition " + a.groups().stream().map(MemberSet::toString).collect(Collectors.joining(" | "));
        }
        if (action instanceof Action.Link a) {
            return "link " + a.from() + " -> " + a.to() + " loss " + QuantityFormat.text(a.loss());
        }
        if (action instanceof Action.Heal) return "heal";
        return ofMembers(action);
    }

    private static String ofMembers(Action action) {
        if (action instanceof Action.Crash a) return "crash " + a.who();
        if (action instanceof Action.Restart a) return "restart " + a.who() + (a.sameGeneration() ? " same" : " new");
        if (action instanceof Action.Leave a) return "leave " + a.who();
        if (action instanceof Action.Pause a) return "pause " + a.who() + " for " + QuantityFormat.text(a.forHow());
        if (action instanceof Action.Drift a) return "drift " + a.who() + " by " + QuantityFormat.number(a.factor());
        if (action instanceof Action.Jump a) return "jump " + a.who() + " by " + QuantityFormat.text(a.by());
        if (action instanceof Action.WallJump a) return "wall-jump " + a.who() + " by " + QuantityFormat.text(a.by());
        if (action instanceof Action.Slow a) {
            return a.perSecond() == 0
                    ? "fast " + a.who()
                    : "slow " + a.who() + " to " + QuantityFormat.rate(a.perSecond()) + " queue " + a.queue();
        }
        if (action instanceof Action.Forget a) return "forget " + a.who();
        if (action instanceof Action.Churn a) {
            return "churn " + QuantityFormat.rate(a.perSecond()) + " for " + QuantityFormat.text(a.forHow())
                    + " sparing " + a.spared();
        }
        if (action instanceof Action.Hostile a) {
            return "hostile " + a.kind().word() + " " + QuantityFormat.rate(a.perSecond()) + " for "
                    + QuantityFormat.text(a.forHow());
        }
        throw new AssertionError("unhandled action: " + action + "; please report this bug");
    }

    static String of(Expectation expectation) {
        if (expectation instanceof Expectation.Converged e) {
            return "expect converged within " + QuantityFormat.text(e.within());
        } else if (expectation instanceof Expectation.NoFalseDeaths) {
            return "expect no-false-deaths";
        } else if (expectation instanceof Expectation.Spares e) {
            return "expect " + e.who() + " spares " + e.whom();
        } else if (expectation instanceof Expectation.Sees e) {
            return "at " + QuantityFormat.text(e.at()) + " expect " + e.who()
                    + (e.live() ? " sees-live " : " sees-dead ") + e.seen() + " within "
                    + QuantityFormat.text(e.within());
        } else if (expectation instanceof Expectation.Reads e) {
            String what = e.value() == null ? "nothing" : "value " + e.value();
            return "at " + QuantityFormat.text(e.at()) + " expect " + e.who() + " reads " + e.owner() + " " + e.key()
                    + " " + what + " within " + QuantityFormat.text(e.within());
        }
        throw new AssertionError("unhandled expectation: " + expectation + "; please report this bug");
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
