/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.simulator.internal.law.LawBook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The statement {@code rollout} of a scenario. Members leave gracefully, in random order and at even intervals. When one has stopped,
 * a successor with a new node id and a new address takes its number.
 *
 * @param who the members to replace
 * @param at the virtual time at which the first one leaves
 * @param lasts the time over which the leaves are spread
 * @param checks the invariants to check, of {@code exact-events} and {@code idle-traffic}
 */
public record Rollout(MemberSet who, Duration at, Duration lasts, List<String> checks) {
    /** The number of gossip intervals over which idle traffic is measured, before the rollout and before its checks. */
    public static final int IDLE_ROUNDS = 10;

    private static final int SETTLING_ROUNDS = 30;

    /** Copies the list. */
    public Rollout {
        checks = List.copyOf(checks);
    }

    static Rollout parse(LineTokenizer words) {
        MemberSet who = words.members();
        words.word("at");
        Duration at = words.nonNegativeDuration();
        words.word("for");
        Duration lasts = words.nonNegativeDuration();
        List<String> checks = new ArrayList<>();
        if (words.hasMore()) {
            words.word("expecting");
            do {
                checks.add(words.oneOf(new String[] {LawBook.EXACT_EVENTS, LawBook.IDLE_TRAFFIC}, name -> name));
            } while (words.hasMore());
        }
        return new Rollout(who, at, lasts, checks);
    }

    /** {@return the virtual time by which all the members have begun to leave} */
    public Duration end() {
        return at.plus(lasts);
    }

    /** {@return the virtual time at which the checks end, for a gossip interval} */
    public Duration checkedAt(Duration interval) {
        return checks.isEmpty() ? end() : end().plus(interval.multipliedBy(SETTLING_ROUNDS + IDLE_ROUNDS));
    }
}
