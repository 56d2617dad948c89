/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import io.gossip.explorer.scenario.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Everything that the checkers know of a run. Each list is in the order of time. */
public final class History {
    /** A host must outlive a killed process by this time, so that all members can confirm the crash at its port. */
    public static final long CONFIRMATION_MILLIS = 1_000;

    /** The time of something that has not happened. */
    public static final double NEVER = Double.POSITIVE_INFINITY;

    /** Meetings and changes of Raft groups are recorded up to this much later than they happen. */
    public static final long SAMPLE_MILLIS = 100;

    /** A member tries a failed disk again within 16 s, and its replica then looks for other groups for up to 3 s. */
    private static final long HEALING_MILLIS = 20_000;

    /**
     * A comparison of a member that has become ready with a seed node, by the sessions that the seed node had during the whole start.
     *
     * @param life the new member
     * @param seed the seed node
     * @param name the number of the DNS name that leads to the seed node; 0 for a literal address
     * @param offered the number of those sessions
     * @param missing the number of them that it lacked
     */
    public record Join(Life life, Life seed, int name, int offered, int missing) {}

    /**
     * The handling of a keyed request.
     *
     * @param request its body
     * @param key the key that the consumer saw
     * @param life the consumer
     */
    public record Delivery(String request, String key, Life life) {}

    /**
     * How the cluster came back after the last fault. Each stage follows only if the one before did not help.
     *
     * @param healed when the faults had ended, and the missing members had been started
     * @param trouble what did not work within the bound; null if everything did
     * @param awaitedBootstrap whether no member had a Raft group when the operator first acted
     * @param operatorActed when an operator restarted the Raft group, or {@link #NEVER}
     * @param lastingTrouble what still did not work after that; null if everything did
     * @param finished when the last stage ended
     */
    public record Recovery(
            double healed,
            @Nullable String trouble,
            boolean awaitedBootstrap,
            double operatorActed,
            @Nullable String lastingTrouble,
            double finished) {}

    /**
     * A restart of all data members in turn, by which an operator tried to repair the cluster without a command.
     *
     * @param begun when the first member was told to stop
     * @param trouble what did not work within the bound after the last start; null if everything did
     */
    public record RollingRestart(double begun, @Nullable String trouble) {}

    /**
     * An exception that escaped from a task, or that the product logged as its own bug.
     *
     * @param life the member; null for a plain node
     * @param text the message and the stack trace
     */
    public record Bug(@Nullable Life life, String text) {}

    /** An event bus connection that a firewall has forgotten, with the addresses of its client and server, and the time of its first lost packet. */
    public record Forgotten(List<String> addresses, double time) {}

    public final List<Life> lives = new ArrayList<>();
    public final List<Disturbance> disturbances = new ArrayList<>();
    public final List<Forgotten> forgotten = new ArrayList<>();
    public final List<Operation> operations = new ArrayList<>();
    public final List<Hold> holds = new ArrayList<>();
    public final List<Join> joins = new ArrayList<>();
    public final List<Delivery> deliveries = new ArrayList<>();
    public final List<Probe> probes = new ArrayList<>();
    public final List<Subscription> subscriptions = new ArrayList<>();
    public final List<BusMessage> messages = new ArrayList<>();
    public final List<CacheCall> cacheCalls = new ArrayList<>();
    public final List<Visit> visits = new ArrayList<>();
    public final List<Burst> bursts = new ArrayList<>();
    public final List<Offering> offerings = new ArrayList<>();
    public final List<Lookup> lookups = new ArrayList<>();
    public final List<StateView> stateViews = new ArrayList<>();
    public final List<ServiceCall> calls = new ArrayList<>();
    public final List<Offering> consumers = new ArrayList<>();
    public final List<BusCall> busCalls = new ArrayList<>();

    /** The same comparisons as {@link #joins}, at the time when the member first passed readiness. */
    public final List<Join> admissions = new ArrayList<>();

    /** The Raft groups by name, oldest first. */
    public final Map<String, Group> groups = new LinkedHashMap<>();

    /** For an acknowledged write to a session, the processes that ended while no other had it. */
    public final Map<Operation, List<Life>> lastCopies = new HashMap<>();

    /** For each value that a client wrote to a consistent map, when its member first sent it in the last Raft session that it tried. */
    public final Map<String, Double> submissions = new HashMap<>();

    /** The members' addresses that are literal seed nodes. */
    public final List<String> seedAddresses = new ArrayList<>();

    /** The plain node that is the only seed node; null if there is none. It is not among the {@link #lives}. */
    public @Nullable Life plainSeed;

    public final List<Bug> bugs = new ArrayList<>();

    /** Whether the scenario is one that a well-run cluster must survive with its consistent data and a single group. */
    public boolean isOrdinary;

    /** Whether all members have a {@code consistent-data-dir}. */
    public boolean hasDisks;

    /** Whether the members of an ordinary scenario did not pass readiness after a fault, so that the later stops were skipped. */
    public boolean hasStalled;

    public @Nullable Recovery recovery;

    public @Nullable RollingRestart rollingRestart;

    /** When an operator removed seed addresses, because all data members were held. */
    public double seedsCorrected = NEVER;

    /** When the run ended. */
    public double ended = NEVER;

    /** {@return whether no fault was active at any time in the interval} A wrong wall clock or a bad disk is no excuse for anything here. */
    public boolean isFaultless(double from, double to) {
        return disturbances.stream()
                .noneMatch(fault -> fault.step().action() != Action.JUMP_CLOCK
                        && !fault.step().action().targetsDisk()
                        && fault.overlaps(from, to));
    }

    /** {@return whether a process has had a full or failing disk by a time} */
    public boolean hasBrokenDisk(Life life, double time) {
        return hasBrokenDisk(life, life.started, time);
    }

    /** {@return whether a process need not vote at some time in an interval, because its disk has not healed} It never does during a stop. */
    public boolean isHealing(Life life, double from, double to) {
        return hasBrokenDisk(life, Math.min(from, life.leaving) - HEALING_MILLIS, to);
    }

    /** {@return whether a process had a full or failing disk at some time in an interval} */
    public boolean hasBrokenDisk(Life life, double from, double to) {
        return hasDisks
                && disturbances.stream()
                        .anyMatch(fault -> fault.step().action().breaksDisk()
                                && fault.step().involves(life.member)
                                && fault.overlaps(Math.max(from, life.started), Math.min(to, life.ended)));
    }

    /** {@return the operations of some kinds by their key, in the order of their invocation} */
    public Map<String, List<Operation>> byKey(Predicate<Operation.Kind> kinds) {
        return operations.stream()
                .filter(operation -> kinds.test(operation.kind))
                .collect(Collectors.groupingBy(operation -> operation.key, LinkedHashMap::new, Collectors.toList()));
    }

    /** {@return a time as the timeline shows it} */
    public static String format(double millis) {
        return millis == NEVER ? "the end" : String.format(Locale.ROOT, "%.4f s", millis / 1_000);
    }

    /** {@return the processes that are not lite, and so can have a copy, vote or be an heir} */
    public List<Life> dataLives() {
        return lives.stream().filter(life -> !life.isLite()).toList();
    }
}
