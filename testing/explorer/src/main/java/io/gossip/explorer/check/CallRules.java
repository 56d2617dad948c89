/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.history.ServiceCall.TIMEOUT_MILLIS;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Offering;
import io.gossip.explorer.history.ServiceCall;
import io.gossip.explorer.history.ServiceCall.Treatment;
import io.gossip.explorer.scenario.Action;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The promises of the guide to service discovery about {@code balancedClient}. */
final class CallRules {
    private static final long SLACK_MILLIS = 100;

    /** The wait for a connection, after which a call goes to the next provider. */
    private static final long ATTEMPT_MILLIS = 2_000;

    private static final long AVOID_MILLIS = 5_000;

    /** A client has forgotten any trouble after this time, and remembers a single one for at least the next. */
    private static final long FORGOTTEN_MILLIS = 120_000;

    private static final long REMEMBERED_MILLIS = 4_000;

    /** Trouble stays in the score of a provider for at most this long. */
    private static final long SCORED_MILLIS = 60_000;

    /** A new provider inherits the record of the others. After this time, it has lost what their open calls contributed. */
    private static final long ESTABLISHED_MILLIS = 20_000;

    private final History history;
    private final Faults faults;
    private final ProviderRules providers;
    private final List<ServiceCall> troubled;
    private final Map<List<Object>, List<ServiceCall>> byClient;

    CallRules(History history, Faults faults) {
        this.history = history;
        this.faults = faults;
        providers = new ProviderRules(history, faults);
        troubled = history.calls.stream().filter(ServiceCall::hadTrouble).toList();
        byClient = history.calls.stream().collect(Collectors.groupingBy(ServiceCall::client));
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
        List<Offering> known = reachable.stream()
                .filter(offer -> offer.isDue(until - SLACK_MILLIS - ProviderRules.SPREAD_MILLIS, until)
                        && providers.forNews(caller, offer.life, call.invoked, until) == null)
                .toList();
        if (known.isEmpty()) {
            return Reason.NO_PROVIDER;
        }
        if (wasLimited(call, until, known)) {
            return Reason.PROVIDER_SICK;
        }
        long others = Stream.concat(call.candidates.stream(), call.lastCandidates.stream())
                .distinct()
                .filter(address -> reachable.stream()
                        .noneMatch(offer -> offer.address().equals(address) && offer.isDue(call.invoked, until)))
                .count();
        return Reason.CUT_OFF.when(others > 1);
    }

    /** {@return whether a sick server held calls of the client during a wait, and the client had had trouble with every provider} */
    private boolean wasLimited(ServiceCall call, double until, List<Offering> known) {
        List<ServiceCall> recent = callsOfClient(call, call.invoked - SCORED_MILLIS, until)
                .filter(ServiceCall::hadTrouble)
                .toList();
        return recent.stream().anyMatch(other -> isHeld(other) && other.returned > call.invoked)
                && known.stream()
                        .allMatch(offer -> recent.stream().anyMatch(other -> other.address.equals(offer.address())));
    }

    private static boolean isHeld(ServiceCall call) {
        return call.treatment == Treatment.SLOW || call.treatment == Treatment.HANGING;
    }

    /** {@return the other calls of the same client that were open at some time in an interval} */
    private Stream<ServiceCall> callsOfClient(ServiceCall call, double from, double to) {
        return byClient.getOrDefault(call.client(), List.of()).stream()
                .filter(other -> !other.equals(call) && other.invoked <= to && other.returned >= from);
    }

    private @Nullable Reason forSent(ServiceCall call, Life target) {
        boolean hasTimedOut = call.returned - call.invoked >= TIMEOUT_MILLIS - 2;
        if (call.treatment == Treatment.FAILING || (call.treatment == Treatment.HANGING && hasTimedOut)) {
            return Reason.PROVIDER_SICK;
        }
        if (target.hasCrashed() && target.ended <= call.returned) {
            return Reason.PROVIDER_CRASHED;
        }
        if (isImpaired(call.caller, target, call.invoked, call.returned) || hadDeadConnection(call, target)) {
            return Reason.CUT_OFF;
        }
        if (call.sent + call.workMillis + SLACK_MILLIS > call.invoked + TIMEOUT_MILLIS) {
            return call.treatment == Treatment.SLOW ? Reason.PROVIDER_SICK : forWait(call, call.sent);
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
            List<ServiceCall> round = rounds.computeIfAbsent(call.client(), first -> new ArrayList<>());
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
            boolean takesTurn = isCalm && areAllEqual(call);
            if (!takesTurn || (!round.isEmpty() && !round.get(0).candidates.equals(call.candidates))) {
                round.clear();
            }
            if (isCalm) {
                verdict.check(
                        call.sent - call.invoked < ATTEMPT_MILLIS, () -> call + " waited despite " + call.candidates);
            }
            checkPreference(call, verdict);
            if (takesTurn) {
                round.add(call);
            }
            if (takesTurn && round.size() == 2 * call.candidates.size()) {
                List<String> chosen = round.stream().map(each -> each.address).toList();
                verdict.check(
                        chosen.containsAll(call.candidates),
                        () -> call + " ended the round " + chosen + " among " + call.candidates);
                round.clear();
            }
        }
        return verdict;
    }

    /** {@return whether a client has no open call, and nothing that sets its providers apart} */
    private boolean areAllEqual(ServiceCall call) {
        return callsOfClient(call, call.invoked - FORGOTTEN_MILLIS, call.invoked)
                        .noneMatch(other -> other.hadTrouble() || other.returned >= call.invoked)
                && call.candidates.stream().allMatch(address -> isEstablished(call, address));
    }

    /** A call passes over a server that has just been sick, if another one is idle and has a clean record. */
    private void checkPreference(ServiceCall call, Verdict verdict) {
        List<ServiceCall> recent = callsOfClient(call, call.invoked - FORGOTTEN_MILLIS, call.invoked)
                .toList();
        List<String> sick = recent.stream()
                .filter(other -> other.invoked > call.invoked - REMEMBERED_MILLIS && other.sent < call.invoked)
                .filter(other ->
                        other.treatment == Treatment.FAILING || (isHeld(other) && other.returned > call.invoked))
                .map(other -> other.address)
                .filter(address -> call.candidates.contains(address) && isEstablished(call, address))
                .toList();
        double inherited = call.invoked - ESTABLISHED_MILLIS + ProviderRules.SPREAD_MILLIS;
        if (sick.isEmpty()
                || recent.stream()
                        .anyMatch(other ->
                                other.sent >= call.invoked || (other.hadTrouble() && other.invoked < inherited))) {
            return;
        }
        call.candidates.stream()
                .filter(address -> isEstablished(call, address))
                .filter(address -> recent.stream()
                        .noneMatch(other -> other.address.equals(address)
                                && (other.hadTrouble() || other.returned >= call.invoked)))
                .findFirst()
                .ifPresent(idle -> verdict.check(
                        !sick.contains(call.address), () -> call + " preferred a sick server to " + idle));
    }

    /** {@return whether the caller has listed and reached a server without a break for some time} */
    private boolean isEstablished(ServiceCall call, String address) {
        double from = call.invoked - ESTABLISHED_MILLIS;
        double to = call.invoked + ATTEMPT_MILLIS;
        return history.offerings.stream()
                .anyMatch(offer -> offer.isDue(from, to)
                        && offer.address().equals(address)
                        && !isImpaired(call.caller, offer.life, from, to)
                        && providers.forNews(call.caller, offer.life, from, to) == null);
    }

    /** {@return whether a server has been within reach for so long that a client has no reason to avoid it} */
    private boolean works(ServiceCall call, String address) {
        double from = call.invoked - TIMEOUT_MILLIS - AVOID_MILLIS;
        double to = call.invoked + ATTEMPT_MILLIS;
        return history.offerings.stream()
                        .anyMatch(offer -> offer.isDue(from, to)
                                && offer.address().equals(address)
                                && !isImpaired(call.caller, offer.life, from, to))
                && troubled.stream()
                        .noneMatch(other -> other.caller.equals(call.caller)
                                && other.address.equals(address)
                                && other.returned >= from
                                && other.sent <= to);
    }
}
