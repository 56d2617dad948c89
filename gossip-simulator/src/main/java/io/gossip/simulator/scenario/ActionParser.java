/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Parses the action that follows {@code at TIME}. */
final class ActionParser {
    private static final String VERBS =
            "write, write-ttl, delete, writes, await, network, partition, link, heal, crash, restart, "
                    + "leave, pause, drift, jump, wall-jump, slow, fast, forget, churn, hostile or expect";

    private ActionParser() {}

    static Action action(String verb, LineTokenizer words) {
        return switch (verb) {
            case "write", "write-ttl" ->
                new Action.Write(words.members(), words.next("a key"), words.next("a value"), verb.equals("write-ttl"));
            case "delete" -> new Action.Delete(words.members(), words.next("a key"));
            case "writes" -> writes(words);
            case "await" -> new Action.Await(words.members(), forHow(words));
            case "network" -> new Action.Network(NetworkSettingParser.change(words));
            case "partition" -> partition(words);
            case "link" -> link(words);
            case "heal" -> new Action.Heal();
            case "crash" -> new Action.Crash(words.members());
            case "restart" -> restart(words);
            case "leave" -> new Action.Leave(words.members());
            case "pause" -> new Action.Pause(words.members(), forHow(words));
            case "drift" -> new Action.Drift(words.members(), factor(words));
            case "jump" -> new Action.Jump(words.members(), by(words, true));
            case "wall-jump" -> new Action.WallJump(words.members(), by(words, false));
            case "slow" -> slow(words);
            case "fast" -> new Action.Slow(words.members(), 0, 0);
            case "forget" -> new Action.Forget(words.members());
            case "churn" -> churn(words);
            case "hostile" ->
                new Action.Hostile(
                        words.oneOf(Action.Attack.values(), Action.Attack::word), words.rate(), forHow(words));
            default -> throw new ScenarioException("expected " + VERBS + ", got '" + verb + "'");
        };
    }

    private static Duration forHow(LineTokenizer words) {
        words.word("for");
        return words.nonNegativeDuration();
    }

    private static Duration by(LineTokenizer words, boolean ahead) {
        words.word("by");
        return ahead ? words.nonNegativeDuration() : words.duration();
    }

    private static double factor(LineTokenizer words) {
        words.word("by");
        double factor = words.number();
        ScenarioValidator.require(
                factor >= 0.1 && factor <= 10, "expected a drift factor from 0.1 to 10, got " + factor);
        return factor;
    }

    private static Action writes(LineTokenizer words) {
        double rate = words.rate();
        Duration forHow = forHow(words);
        words.word("keys");
        return new Action.Writes(rate, forHow, (int) words.integer(1, 10_000));
    }

    private static Action partition(LineTokenizer words) {
        List<MemberSet> groups = new ArrayList<>();
        groups.add(words.members());
        while (words.hasMore()) {
            words.word("|");
            groups.add(words.members());
        }
        return new Action.Partition(groups);
    }

    private static Action link(LineTokenizer words) {
        MemberSet from = words.members();
        words.word("->");
        MemberSet to = words.members();
        words.word("loss");
        return new Action.Link(from, to, words.share());
    }

    private static Action restart(LineTokenizer words) {
        MemberSet who = words.members();
        Boolean[] generations = {false, true};
        return new Action.Restart(who, words.oneOf(generations, same -> same ? "same" : "new"));
    }

    private static Action slow(LineTokenizer words) {
        MemberSet who = words.members();
        words.word("to");
        double rate = words.rate();
        words.word("queue");
        return new Action.Slow(who, rate, (int) words.integer(1, 100_000));
    }

    private static Action churn(LineTokenizer words) {
        double rate = words.rate();
        Duration forHow = forHow(words);
        words.word("sparing");
        return new Action.Churn(rate, forHow, words.members());
    }
}
