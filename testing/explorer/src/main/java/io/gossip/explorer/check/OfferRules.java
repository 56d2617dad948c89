/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.BusCall;
import io.gossip.explorer.history.Drain;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Lookup;
import io.gossip.explorer.history.ServiceCall;
import io.gossip.explorer.history.StateView;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The promises about the states of offers, and about drains. */
final class OfferRules {
    private static final String ABSENT = "absent";

    private OfferRules() {}

    static Verdict checkStates(History history) {
        Verdict verdict = new Verdict();
        for (StateView own : history.stateViews) {
            Stream.concat(own.intended().keySet().stream(), own.shown().keySet().stream())
                    .filter(offer -> offer.life().equals(own.life())
                            && List.of(ServiceCall.SERVICE, BusCall.SERVICE).contains(offer.name()))
                    .distinct()
                    .forEach(offer -> {
                        List<String> intended = own.intended().getOrDefault(offer, List.of(ABSENT));
                        verdict.check(
                                intended.contains(state(own, offer)),
                                () -> describe(own, offer) + " instead of " + intended);
                    });
            for (StateView other : history.stateViews) {
                if (!other.life().equals(own.life())) {
                    Stream.concat(own.shown().keySet().stream(), other.shown().keySet().stream())
                            .filter(offer -> offer.life().equals(own.life()) && !isChanging(history, offer, own.time()))
                            .distinct()
                            .forEach(offer -> verdict.check(
                                    state(own, offer).equals(state(other, offer)),
                                    () -> describe(other, offer) + ", but its owner as " + state(own, offer)));
                }
            }
        }
        return verdict;
    }

    private static String state(StateView view, Lookup.Entry offer) {
        return view.shown().getOrDefault(offer, ABSENT);
    }

    private static String describe(StateView view, Lookup.Entry offer) {
        return view.life() + " showed " + offer + " as " + state(view, offer);
    }

    /** {@return whether an offer began or ended so near to a time that the news may be on its way} Leases go on until the run ends. */
    private static boolean isChanging(History history, Lookup.Entry entry, double time) {
        double from = time - ProviderRules.SPREAD_MILLIS;
        return history.offerings.stream()
                .filter(offer -> offer.entry().equals(entry))
                .anyMatch(offer ->
                        offer.possible >= from || (offer.ending <= time + History.SAMPLE_MILLIS && offer.gone >= from));
    }

    /** Each call that was sent during a drain is a case. */
    static Verdict checkDrains(History history, Faults faults) {
        Verdict verdict = new Verdict();
        ProviderRules providers = new ProviderRules(history, faults);
        for (Life life : history.lives) {
            for (Drain drain : life.drains) {
                history.calls.stream()
                        .filter(call -> call.target != null
                                && call.sent < life.ended
                                && drain.hides(ServiceCall.SERVICE, call.sent, call.sent))
                        .forEach(call -> verdict.judge(
                                !Objects.equals(call.target, life),
                                Harm.CALL_AFTER_DRAIN,
                                exemption(providers, life, drain, call),
                                () -> call + " followed the drain of " + History.format(drain.completed)));
            }
        }
        return verdict;
    }

    /** A caller must have confirmed the drain, unless the drained member did not know or reach it meanwhile. */
    private static @Nullable Reason exemption(ProviderRules providers, Life drained, Drain drain, ServiceCall call) {
        if (call.wasForPredecessor) {
            return Reason.ADDRESS_REUSED;
        }
        if (call.caller.isRedeployed(drain.begun, call.sent)) {
            return Reason.REDEPLOYED;
        }
        return providers.forNews(drained, call.caller, drain.begun, drain.completed);
    }
}
