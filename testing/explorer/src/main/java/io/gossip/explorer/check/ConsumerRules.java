/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.check.ProviderRules.SPREAD_MILLIS;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.BusCall;
import io.gossip.explorer.history.Drain;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Offering;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The promises about the service on the event bus. */
final class ConsumerRules {
    private final History history;
    private final Faults faults;
    private final ProviderRules providers;

    ConsumerRules(History history, Faults faults) {
        this.history = history;
        this.faults = faults;
        providers = new ProviderRules(history, faults);
    }

    /** A request is a case for each consumer that was drained or not ready when it was sent. */
    Verdict checkRouting() {
        Verdict verdict = new Verdict();
        for (BusCall call : history.busCalls) {
            for (Life life : history.lives) {
                if (call.handlers.isEmpty() || !life.runsWithin(call.sent, call.sent)) {
                    continue;
                }
                Optional<Drain> drain = life.drains.stream()
                        .filter(each -> each.hides(BusCall.SERVICE, call.sent, call.sent))
                        .findFirst();
                if (drain.isPresent()
                        || consumersOf(life)
                                .noneMatch(offer -> offer.isPossible(call.sent - SPREAD_MILLIS, call.returned))) {
                    double since = drain.map(each -> each.begun).orElse(call.sent);
                    verdict.judge(
                            !call.handlers.contains(life),
                            Harm.CALL_AFTER_DRAIN,
                            routingExemption(call, life, Math.min(since, call.sent)),
                            () -> call + " passed over a ready consumer");
                }
            }
        }
        return verdict;
    }

    /** A drain binds from its completion on, and any other state once it has had time to spread. */
    private @Nullable Reason routingExemption(BusCall call, Life avoided, double since) {
        if (!hasProvider(call)) {
            return Reason.NO_PROVIDER;
        }
        if (consumersOf(avoided).anyMatch(offer -> isUnoffered(offer, call.sent, call.sent))) {
            return Reason.NOT_YET_OFFERED;
        }
        Reason unconfirmed = providers.forNews(avoided, call.caller, since, call.sent);
        return unconfirmed != null ? unconfirmed : providers.forNews(call.caller, avoided, call.sent, call.sent);
    }

    Verdict checkRequests() {
        Verdict verdict = new Verdict();
        for (BusCall call : history.busCalls) {
            if (call.handlers.size() > 1) {
                verdict.check(false, () -> call + " was handled more than once");
            } else if (call.returned < call.caller.leaving) {
                verdict.judge(
                        call.failure == null,
                        Harm.FAILED_CALL,
                        failureExemption(call),
                        () -> call + " failed with " + call.failure);
            }
        }
        return verdict;
    }

    /** A request that no consumer has handled may have gone to any process. */
    private @Nullable Reason failureExemption(BusCall call) {
        if (call.handlers.isEmpty() && !hasProvider(call)) {
            return Reason.NO_PROVIDER;
        }
        return (call.handlers.isEmpty() ? history.lives : call.handlers)
                .stream()
                        .filter(life ->
                                life.runsWithin(call.sent - ProviderRules.FIRST_DETECTION_MILLIS, call.returned))
                        .map(life -> failureExemption(call, life))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    private @Nullable Reason failureExemption(BusCall call, Life target) {
        // A member whose node is closed cannot look up the caller for its reply.
        boolean hasJustClosed =
                target.nodeClosed <= call.returned && call.sent <= target.nodeClosed + Checker.SETTLE_MILLIS;
        if ((target.hasCrashed() && target.ended <= call.returned)
                || (hasJustClosed && call.handlers.contains(target))) {
            return Reason.PROVIDER_CRASHED;
        }
        if (faults.isBroken(call.caller, target, call.sent - Checker.SETTLE_MILLIS, call.returned, fault -> true)) {
            return Reason.CUT_OFF;
        }
        if (new BusWaits(history, faults).delaysRequest(call.caller, target, call.sent)) {
            return Reason.BEHIND_OLD_CONNECTION;
        }
        if (target.leaving <= call.returned
                && consumersOf(target).anyMatch(offer -> isUnoffered(offer, target.leaving, target.leaving))) {
            return Reason.NOT_YET_OFFERED;
        }
        boolean isEnding = consumersOf(target).anyMatch(offer -> {
            double end = Math.min(offer.ending, target.leaving);
            return end <= call.returned && call.sent <= end + Checker.SETTLE_MILLIS;
        });
        return isEnding ? providers.forNews(target, call.caller, Math.min(call.sent, target.leaving), call.sent) : null;
    }

    private boolean hasProvider(BusCall call) {
        return history.consumers.stream()
                .anyMatch(offer -> offer.isDue(call.sent - SPREAD_MILLIS, call.sent)
                        && providers.forNews(call.caller, offer.life, call.sent, call.sent) == null);
    }

    /** {@return whether a consumer was registered at some time in an interval, and its offer was not complete} */
    private static boolean isUnoffered(Offering offer, double from, double to) {
        return offer.registered <= to && from <= offer.due;
    }

    private Stream<Offering> consumersOf(Life life) {
        return history.consumers.stream().filter(offer -> offer.life.equals(life));
    }
}
