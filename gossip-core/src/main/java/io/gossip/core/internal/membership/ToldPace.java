/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.PhiAccrualDetector;
import io.gossip.core.engine.GossipConfig;
import java.util.concurrent.TimeUnit;

/** Tells the detector which gaps to expect of a member that says how long its rounds are. */
final class ToldPace {
    private ToldPace() {}

    // Whoever has fewer rounds than a member hears of it no more often than that; with as many, a little more often.
    static void notice(Member member, GossipConfig config, PhiAccrualDetector detector) {
        boolean isHeeded = config.detector().rule() != DetectorRule.REFERENCE;
        long intervalNanos = TimeUnit.MILLISECONDS.toNanos(member.abilities().intervalMillis());
        long gapNanos = Math.max(intervalNanos, config.gossipInterval().toNanos()) / 10 * 7;
        detector.expect(member.slot(), isHeeded && intervalNanos > 0 ? gapNanos : Long.MAX_VALUE);
    }
}
