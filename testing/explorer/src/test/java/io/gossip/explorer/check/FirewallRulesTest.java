/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Action;
import org.junit.jupiter.api.Test;

/** Shows with forged histories what a firewall that rejects packets excuses, beyond one that drops them. */
class FirewallRulesTest extends ForgedHistory {
    FirewallRulesTest() {
        disturb(Action.ISOLATE_PAIR, 1, 2, 100, 60);
    }

    private void reject() {
        history.disturbances.getFirst().rejects = true;
    }

    private Majorities majorities() {
        return new Exemptions(history).majorities;
    }

    @Test
    void onlyAReadAcrossItMayBeStaleAtOnce() {
        assertThat(majorities().forStaleRead(one, three, 101_000, 102_000)).isNull();

        reject();
        assertThat(majorities().forStaleRead(one, three, 101_000, 102_000)).isEqualTo(Reason.REJECTED);
        assertThat(majorities().forStaleRead(one, three, 98_000, 99_000)).isNull();
    }

    @Test
    void onlyAMemberBehindItMayBeReportedAtOnce() {
        two.vertxId = "two";
        three.vertxId = "three";
        reportAtOnce(three);
        assertFails(Checker.NODE_LEFT);

        reject();
        assertExcused(Checker.NODE_LEFT, Reason.REJECTED);

        reportAtOnce(two);
        assertFails(Checker.NODE_LEFT);
    }

    private void reportAtOnce(Life other) {
        one.nodeEvents.add(new Life.NodeEvent(1_000, other.vertxId, true));
        one.nodeEvents.add(new Life.NodeEvent(100_100, other.vertxId, false));
    }

    @Test
    void itExcusesNoSecondGroup() {
        reject();
        found("second", 130, null, start(4, 110));
        assertFails(Checker.SUCCESSION);
    }
}
