/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Lookup;
import io.gossip.explorer.history.Offering;
import io.gossip.explorer.scenario.Action;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the providers that members list with the offers that applications have made. */
final class ProviderRules {
    /** The time for a change to reach a member over a working link, even if the push is lost. */
    static final long SPREAD_MILLIS = 3_000;

    /** After a fault, a health check must pass again, a lease may still expire, and keys may have to be fetched again. */
    private static final long CATCH_UP_MILLIS = 10_000;

    /** Without samples of a member's heartbeats, the failure detector waits for eight initial intervals of 5 s. */
    static final long FIRST_DETECTION_MILLIS = 40_000 + SPREAD_MILLIS;

    private final History history;
    private final Faults faults;
    private final Map<Life, NavigableMap<Double, Lookup>> lookups = new HashMap<>();

    ProviderRules(History history, Faults faults) {
        this.history = history;
        this.faults = faults;
        history.lookups.forEach(lookup ->
                lookups.computeIfAbsent(lookup.life(), first -> new TreeMap<>()).put(lookup.time(), lookup));
    }

    Verdict check() {
        Verdict verdict = new Verdict();
        Map<Lookup.Entry, List<Offering>> offers =
                history.offerings.stream().collect(Collectors.groupingBy(Offering::entry));
        for (Lookup lookup : history.lookups) {
            double to = lookup.time();
            for (Offering offer : history.offerings) {
                if (offer.isDue(since(lookup, offer.life), to)) {
                    verdict.judge(
                            lookup.providers().contains(offer.entry()),
                            Harm.WRONG_PROVIDERS,
                            exemption(lookup, offer.life),
                            () -> lookup.life() + " lacked " + offer.entry() + " at " + History.format(to));
                }
            }
            for (Lookup.Entry listed : lookup.providers()) {
                verdict.judge(
                        offers.getOrDefault(listed, List.of()).stream()
                                .anyMatch(offer -> offer.isPossible(since(lookup, offer.life), to)),
                        Harm.WRONG_PROVIDERS,
                        exemption(lookup, listed.life()),
                        () -> lookup.life() + " listed " + listed + " at " + History.format(to)
                                + ", which was not offered");
            }
        }
        return verdict;
    }

    /** {@return from when on a lookup need not show the changes of a process} Its own need only a few turns. */
    private static double since(Lookup lookup, Life owner) {
        return lookup.time() - (owner.equals(lookup.life()) ? History.SAMPLE_MILLIS : SPREAD_MILLIS);
    }

    private @Nullable Reason exemption(Lookup lookup, Life owner) {
        if (lookup.isFinal()) {
            return null;
        }
        double time = lookup.time();
        if (owner.ended <= time) {
            // A third member may pass its last heartbeats on when a partition heals.
            if (faults.isTouched(lookup.life(), time - Checker.SETTLE_MILLIS, time)) {
                return Reason.CUT_OFF;
            }
            boolean isNew = forNews(lookup.life(), owner, owner.ended, owner.ended) != null;
            if (owner.hasCrashed() && time < owner.ended + (isNew ? FIRST_DETECTION_MILLIS : Checker.SETTLE_MILLIS)) {
                return Reason.PROVIDER_CRASHED;
            }
        }
        return forNews(lookup.life(), owner, time, time);
    }

    /** {@return why a process need not have had the current keys of another throughout an interval} */
    @Nullable
    Reason forNews(Life reader, Life owner, double from, double to) {
        if (faults.isBroken(
                reader,
                owner,
                from - CATCH_UP_MILLIS,
                to,
                fault -> !fault.isBusConnection && fault.step().action() != Action.BLOCK_BUS)) {
            return Reason.CUT_OFF;
        }
        Map.Entry<Double, Lookup> earlier =
                lookups.getOrDefault(reader, Collections.emptyNavigableMap()).floorEntry(from - SPREAD_MILLIS);
        if (earlier == null || !earlier.getValue().peers().contains(owner)) {
            return Reason.STRANGERS;
        }
        return Reason.REDEPLOYED.when(
                reader.isRedeployed(earlier.getKey(), to) || owner.isRedeployed(earlier.getKey(), to));
    }
}
