/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.simulator.scenario.NetworkSettings.Change;
import io.gossip.simulator.scenario.NetworkSettings.Latency;
import io.gossip.simulator.scenario.NetworkSettings.Loss;
import java.time.Duration;

/** Parses the setting that follows the keyword {@code network}. */
final class NetworkSettingParser {
    private NetworkSettingParser() {}

    static Change change(LineTokenizer words) {
        String setting = words.next("loss, latency, duplicate, reorder or datagram-limit");
        return switch (setting) {
            case "loss" -> new Change.ToLoss(loss(words));
            case "latency" -> new Change.ToLatency(latency(words));
            case "duplicate" -> new Change.ToDuplicate(words.share());
            case "reorder" -> reorder(words);
            case "datagram-limit" -> new Change.ToDatagramLimit((int) words.integer(1, 65_507));
            default ->
                throw new ScenarioException(
                        "expected loss, latency, duplicate, reorder or datagram-limit, got '" + setting + "'");
        };
    }

    private static Loss loss(LineTokenizer words) {
        if (words.isNext("burst")) {
            words.word("burst");
            return new Loss.Burst(words.share(), words.share(), words.share());
        }
        if (words.isNext("per-fragment")) {
            words.word("per-fragment");
            double share = words.share();
            words.word("mtu");
            return new Loss.PerFragment(share, (int) words.integer(Loss.PerFragment.MIN_MTU, 65_535));
        }
        return new Loss.Uniform(words.share());
    }

    private static Latency latency(LineTokenizer words) {
        if (words.isNext("log-normal")) {
            words.word("log-normal");
            return new Latency.LogNormal(words.nonNegativeDuration(), words.number());
        }
        String text = words.next("a duration like 1ms, a range like 1ms..5ms or 'log-normal'");
        int dots = text.indexOf("..");
        if (dots < 0) {
            return new Latency.Constant(notNegative(text, QuantityFormat.duration(text)));
        }
        Duration least = notNegative(text, QuantityFormat.duration(text.substring(0, dots)));
        Duration most = QuantityFormat.duration(text.substring(dots + 2));
        if (most.compareTo(least) < 0) {
            throw new ScenarioException(
                    "expected a latency range with the minimum first, like 1ms..5ms, got '" + text + "'");
        }
        return new Latency.Uniform(least, most);
    }

    private static Duration notNegative(String text, Duration duration) {
        if (duration.isNegative()) {
            throw new ScenarioException("expected a latency that is not negative, got '" + text + "'");
        }
        return duration;
    }

    private static Change reorder(LineTokenizer words) {
        double share = words.share();
        words.word("by");
        return new Change.ToReorder(share, words.nonNegativeDuration());
    }
}
