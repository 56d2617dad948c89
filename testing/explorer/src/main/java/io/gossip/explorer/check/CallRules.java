/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.history.ServiceCall.TIMEOUT_MILLIS;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Offering;
import io.gossip.explorer.history.ServiceCall;
import io.gossip.explorer.scenario.Action;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The promises of the guide to service discovery about {@code httpClient}. */
final class CallRules {
    private static final long SLACK_MILLIS = 100;

    /** The wait for a connection, after which a call goes to the next provider. */
    private static final long ATTEMPT_MILLIS = 2_000;

    private static final long AVOID_MILLIS = 5_000;

    private final History history;
    private final Faults faults;
    private final ProviderRules providers;
    private final List<ServiceCall> failed;

    CallRules(History history, Faults faults) {
        this.history = history;
        this.faults = faults;
        providers = new ProviderRules(history, faults);
        failed = history.calls.stream().filter(call -> call.failure != null).toList();
    }

    Verdict checkHandling() {
        Verdict verdict = new Verdict();
        for (ServiceCall call : history.calls) {
            boolean isRight = call.handlers.isEmpty()
                    ? call.failure != null || call.returned == History.NEVER
                    : call.handlers.equals(List.of(call.address)) && !(call.failure instanceof ConnectException);
            verdict.check(isRight, () -> call + " was handled by " + call.handlers);
        }
        return verdict;
    }

    Verdict checkFailures() {
        Verdict verdict = new Verdict();
        for (ServiceCall call : history.calls) {
            double end = Math.min(call.returned, Math.min(call.caller.leaving, history.ended));
            double frozen = faults.frozenMillis(
                    List.of(call.caller), Action::freezesApplication, call.invoked, end, SLACK_MILLIS);
            if (end - call.invoked - frozen > TIMEOUT_MILLIS + SLACK_MILLIS) {
                verdict.check(false, () -> call + " outlasted its timeout");
            } else if (end == call.returned) {
                Reason exemption = call.failure == null
                        ? null
                        : call.target == null ? forUnsent(call) : forSent(call, call.target);
                verdict.judge(
                        call.failure == null, Harm.FAILED_CALL, exemption, () -> call + " failed without a reason");
            }
        }
        return verdict;
    }

    private @Nullable Reason forUnsent(ServiceCall call) {
        if (!(call.failure instanceof ConnectException) || call.returned - call.invoked < TIMEOUT_MILLIS - 1) {
            return null;
        }
        return forWait(call, call.returned);
    }

    /** {@return why a call may have had no connection until a time} One provider that does not respond leaves time for the next. */
    private @Nullable Reason forWait(ServiceCall call, double until) {
        Life caller = call.caller;
        if (faults.isBroken(caller, caller, call.invoked, until, fault -> true)) {
            return Reason.FROZEN;
        }
        List<Offering> selected =
                history.offerings.stream().filter(call::selects).toList();
        List<Offering> reachable = selected.stream()
                .filter(offer -> !isImpaired(caller, offer.life, call.invoked - AVOID_MILLIS, until))
                .toList();
        boolean hadProvider = reachable.stream()
                .anyMatch(offer -> offer.isDue(until - SLACK_MILLIS - ProviderRules.SPREAD_MILLIS, until)
                        && providers.forNews(caller, offer.life, call.invoked, until) == null);
        if (!hadProvider) {
            return Reason.NO_PROVIDER;
        }
        long others = Stream.concat(call.candidates.stream(), call.lastCandidates.stream())
                .distinct()
                .filter(address -> reachable.stream()
                        .noneMatch(offer -> offer.address().equals(address) && offer.isDue(call.invoked, until)))
                .count();
        return Reason.CUT_OFF.when(others > 1);
    }

    private @Nullable Reason forSent(ServiceCall call, Life target) {
        if (target.hasCrashed() && target.ended <= call.returned) {
            return Reason.PROVIDER_CRASHED;
        }
        if (isImpaired(call.caller, target, call.invoked, call.returned) || hadDeadConnection(call, target)) {
            return Reason.CUT_OFF;
        }
        if (call.sent + call.workMillis + SLACK_MILLIS > call.invoked + TIMEOUT_MILLIS) {
            return forWait(call, call.sent);
        }
        // A provider that stops waits only for the callers that it knows and reaches.
        if (history.offerings.stream()
                .anyMatch(offer -> offer.life.equals(target)
                        && offer.address().equals(call.address)
                        && offer.isDue(call.sent, call.returned))) {
            return null;
        }
        double stop = Math.min(call.sent, target.leaving);
        return providers.forNews(target, call.caller, stop, call.returned);
    }

    private boolean hadDeadConnection(ServiceCall call, Life target) {
        return faults.on(call.caller, target).stream()
                        .anyMatch(fault -> fault.isBusConnection && fault.overlaps(call.connected, call.returned))
                || history.forgotten.stream()
                        .anyMatch(lost -> lost.addresses().equals(List.of(call.caller.address, target.address))
                                && call.connected <= lost.time()
                                && lost.time() <= call.returned);
    }

    /** {@return whether a fault hit HTTP between two processes} A blocked server cannot be reached from its own host either. */
    private boolean isImpaired(Life caller, Life provider, double from, double to) {
        return faults.isBroken(caller, provider, from, to, CallRules::hitsHttp)
                || history.disturbances.stream()
                        .anyMatch(fault -> fault.step().action() == Action.BLOCK_BUS
                                && fault.hits(provider)
                                && fault.from() <= to
                                && Faults.repaired(fault) >= from);
    }

    private static boolean hitsHttp(Disturbance fault) {
        Action action = fault.step().action();
        return action == Action.DROP_CONNECTION
                ? fault.isBusConnection
                : !EnumSet.of(Action.BLOCK_GOSSIP, Action.BLOCK_PEER_PORT, Action.BLOCK_BUS, Action.STALL_NODE)
                        .contains(action);
    }

    Verdict checkChoices() {
        Verdict verdict = new Verdict();
        Map<List<Object>, List<ServiceCall>> rounds = new HashMap<>();
        for (ServiceCall call : history.calls) {
            List<ServiceCall> round =
                    rounds.computeIfAbsent(List.of(call.caller, call.version), first -> new ArrayList<>());
            double end = Math.min(call.sent, call.returned);
            if (end >= call.caller.leaving || call.caller.isRedeployed(call.invoked, end)) {
                round.clear();
                continue;
            }
            if (call.target != null) {
                verdict.check(call.wasListed, () -> call + " went to no provider");
            }
            if (call.sent - call.invoked < 1) {
                verdict.check(
                        call.lastCandidates.contains(call.address) || call.candidates.contains(call.address),
                        () -> call + " passed over " + call.candidates);
            }
            boolean isCalm =
                    !call.candidates.isEmpty() && call.candidates.stream().allMatch(address -> works(call, address));
            if (!isCalm || (!round.isEmpty() && !round.get(0).candidates.equals(call.candidates))) {
                round.clear();
            }
            if (isCalm) {
                verdict.check(
                        call.sent - call.invoked < ATTEMPT_MILLIS, () -> call + " waited despite " + call.candidates);
                round.add(call);
            }
            if (isCalm && round.size() == 2 * call.candidates.size()) {
                List<String> chosen = round.stream().map(each -> each.address).toList();
                verdict.check(
                        chosen.containsAll(call.candidates),
                        () -> call + " ended the round " + chosen + " among " + call.candidates);
                round.clear();
            }
        }
        return verdict;
    }

    /** {@return whether a server has been within reach for so long that a client has no reason to avoid it} */
    private boolean works(ServiceCall call, String address) {
        double from = call.invoked - TIMEOUT_MILLIS - AVOID_MILLIS;
        double to = call.invoked + ATTEMPT_MILLIS;
        return history.offerings.stream()
                        .anyMatch(offer -> offer.isDue(from, to)
                                && offer.address().equals(address)
                                && !isImpaired(call.caller, offer.life, from, to))
                && failed.stream()
                        .noneMatch(other -> other.caller.equals(call.caller)
                                && other.address.equals(address)
                                && other.returned >= from
                                && other.sent <= to);
    }
}
