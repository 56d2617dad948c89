/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import static java.util.Objects.requireNonNull;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.Pause;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.liveness.Suspect.Evidence;
import io.gossip.transport.internal.peer.PeerIdentityFrame;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the probes that a {@link Suspect} asks for, tells it the responses, and passes its verdicts to the node. It decides only how
 * many members are probed at a time. Confined to the node's context.
 */
public final class Prober {
    /** A faulty member can report many crashes. */
    private static final int MAX_CRASH_CHECKS = 1_000;

    private static final int MAX_KNOCKS_PER_ROUND = 32;

    /** In a large cluster, relayed heartbeats clear most members before it is their turn. */
    private static final int MAX_PROBED_AFTER_RESUME = 16;

    /** The longest delay that a silent peer port causes in {@link #hasSuccessor}. */
    private static final long SUCCESSOR_MILLIS = 250;

    /** What the prober reads from its node, and requests from it. */
    public interface Node {
        ProbeTimes times();

        long heartbeat(NodeIdentity member);

        /** {@return the time since the last heartbeat of a live member, as the failure detector counts it} */
        long silenceMillis(NodeIdentity member);

        /** {@return a member's phi divided by the threshold, or NaN} */
        double suspicion(NodeIdentity member);

        void sendSyn(GossipAddress member);

        /** Writes a reserved key. */
        void write(String key, String value);

        /** Keeps a member live, whatever its phi, until it has been silent for this long. */
        void excuse(NodeIdentity member, long silenceMillis);

        void setPause(NodeIdentity member, Pause pause);

        /** Declares a member dead until its next heartbeat. */
        void unreachable(NodeIdentity member);

        /** Reports that the process of a member has ended. */
        void gone(NodeIdentity member);
    }

    /** The connections to the neighbours. */
    interface LifeLine {
        /** Sends a keep-alive at once, if the connection allows it. */
        void keepAliveNow(NodeIdentity neighbour);

        Suspect.Line incomingLine(NodeIdentity member);

        /** Passes a confirmed crash to the node, and to the other members. */
        void gone(NodeIdentity member, Suspect.Cause cause);
    }

    private final MemberTable members;
    private final LivenessRing ring;
    private final PeerPortConnectionHandle.@Nullable Network network;
    private final TimerScheduler timers;
    private final LongSupplier nanoTime;
    private final Node node;
    private final SilenceReports reports;
    private final Map<NodeIdentity, Target> targets = new LinkedHashMap<>();
    private final Set<Target> crashChecks = new LinkedHashSet<>();
    private final Set<Target> resumeQueue = new LinkedHashSet<>();
    private Set<NodeIdentity> watched = Set.of();
    private @Nullable LifeLine lifeLine;
    private TimerHandle resumeTimer = TimerHandle.NONE;
    private @Nullable Long lastRoundNanos;
    private long datagrams;
    private boolean isStopped;

    /** Creates a prober. {@code network} is null without a peer port. */
    public Prober(
            MemberTable members,
            PeerPortConnectionHandle.@Nullable Network network,
            TimerScheduler timers,
            LongSupplier nanoTime,
            Node node) {
        this.members = members;
        this.ring = new LivenessRing(members);
        this.network = network;
        this.timers = timers;
        this.nanoTime = nanoTime;
        this.node = node;
        this.reports = new SilenceReports(members, ring, timers, names -> node.write(ReservedKeys.SILENT, names));
    }

    /** Without a life line, members are suspected only after a pause of this node, and get only SYNs. */
    void attach(LifeLine line) {
        lifeLine = line;
    }

    /** Watches the neighbours and the members that are reported as silent from now on, and no others. */
    void watch(Set<NodeIdentity> neighbours, List<MemberEvent> events) {
        reports.changed(events);
        Set<NodeIdentity> reported = reports.suspects();
        Set<NodeIdentity> wanted = new LinkedHashSet<>(neighbours);
        wanted.addAll(reported);
        watched.stream().filter(member -> !wanted.contains(member)).forEach(member -> tell(member, Evidence.UNWATCHED));
        watched = wanted;
        wanted.forEach(
                member -> tell(member, reported.contains(member) ? Evidence.SILENCE_REPORTED : Evidence.NEIGHBOUR));
    }

    void tell(NodeIdentity member, Evidence evidence) {
        if (!isStopped && (evidence != Evidence.CRASH_REPORTED || crashChecks.size() < MAX_CRASH_CHECKS)) {
            targets.computeIfAbsent(member, Target::new).step(evidence);
        }
    }

    /** Suspects every live member if this round is late. The datagrams that have queued up are read first. */
    public void roundBegan(long nowNanos) {
        long gapMillis = lastRoundNanos == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNanos - lastRoundNanos);
        lastRoundNanos = nowNanos;
        if (node.times().isOwnPause(gapMillis)) {
            cancelResume();
            resumeTimer = timers.setTimer(node.times().resumeStepMillis(), this::resumed);
        }
    }

    private void resumed() {
        for (Member member : members.others(true).filter(Member::isLiveOrPaused).toList()) {
            tell(member.identity(), Evidence.RESUMED);
        }
    }

    /** Ends the checks that a pause of this node has caused. */
    public void cancelResume() {
        resumeTimer.cancel();
        for (Target target : List.copyOf(resumeQueue)) {
            target.suspect.cancelResume();
            target.schedule(nowMillis());
        }
    }

    /** Looks for paused members that nobody has reported. */
    public void roundEnded() {
        if (lifeLine != null && node.times().detectsPauses()) {
            ring.others()
                    .filter(member -> Suspect.isHalfway(node.suspicion(member)) && !mayBePaused(member))
                    .limit(MAX_KNOCKS_PER_ROUND)
                    .forEach(member -> tell(member, Evidence.HALFWAY));
        }
    }

    private boolean mayBePaused(NodeIdentity member) {
        Target target = targets.get(member);
        return target != null && target.suspect.mayBePaused();
    }

    public void datagramReceived(GossipAddress source) {
        datagrams++;
        long nowMillis = nowMillis();
        for (Target target : targets.values()) {
            if (target.suspect.postpone(nowMillis)) {
                target.schedule(nowMillis);
            }
        }
        if (!crashChecks.isEmpty()) {
            crashChecks.stream()
                    .filter(target -> target.member.gossipAddress().equals(source))
                    .toList()
                    .forEach(target -> target.step(Evidence.DATAGRAM));
        }
    }

    /**
     * {@return whether another process responds in the place of a live member} This serves protocols whose connections do not
     * identify their ends, such as the event bus of Vert.x. The future never fails.
     */
    public Future<Boolean> hasSuccessor(NodeIdentity member) {
        if (network == null || ring.livenessAddressOf(member) == null) {
            return Future.succeededFuture(false);
        }
        Promise<Boolean> result = Promise.promise();
        PeerPortConnectionHandle connection =
                identify(member, response -> result.tryComplete(response == Evidence.IDENTIFIED_SUCCESSOR));
        TimerHandle timeout = timers.setTimer(SUCCESSOR_MILLIS, () -> result.tryComplete(false));
        return result.future().andThen(done -> {
            timeout.cancel();
            connection.close();
        });
    }

    public void stop() {
        isStopped = true;
        resumeTimer.cancel();
        reports.stop();
        for (Target target : targets.values()) {
            target.timer.cancel();
            target.hangUp();
        }
        targets.clear();
        crashChecks.clear();
        resumeQueue.clear();
    }

    private PeerPortConnectionHandle identify(NodeIdentity member, Consumer<Evidence> response) {
        GossipAddress address = requireNonNull(ring.livenessAddressOf(member), "the member is on the ring");
        return network().connect(address, PeerIdentityFrame.Purpose.IDENTIFY, new PeerPortConnectionHandle.Listener() {
            @Override
            public void identified(NodeIdentity other) {
                boolean isSuccessor =
                        !other.equals(member) && other.gossipAddress().equals(member.gossipAddress());
                response.accept(isSuccessor ? Evidence.IDENTIFIED_SUCCESSOR : Evidence.IDENTIFIED_NO_SUCCESSOR);
            }

            @Override
            public void ended(PeerPortConnectionHandle.End how) {
                response.accept(
                        switch (how) {
                            case REFUSED -> Evidence.IDENTIFY_REFUSED;
                            case CLOSED -> Evidence.IDENTIFY_CLOSED;
                            case FAILED, RELEASED -> Evidence.IDENTIFY_FAILED;
                        });
            }
        });
    }

    private void knock(NodeIdentity member) {
        GossipAddress address = ring.livenessAddressOf(member);
        if (address != null) {
            network()
                    .knock(
                            address,
                            isAccepted -> tell(member, isAccepted ? Evidence.KNOCK_ACCEPTED : Evidence.KNOCK_REFUSED));
        }
    }

    private PeerPortConnectionHandle.Network network() {
        return requireNonNull(network, "a life line has a peer port");
    }

    private LifeLine lifeLine() {
        return requireNonNull(lifeLine, "the member was on the ring");
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
    }

    /** A suspect with its timer and its sockets. */
    private final class Target implements Suspect.Facts {
        final NodeIdentity member;
        final Suspect suspect = new Suspect(this);
        TimerHandle timer = TimerHandle.NONE;
        private long timerMillis = Suspect.NEVER;
        private @Nullable PeerPortConnectionHandle connection;
        private Environment.@Nullable PortProbe portTest;

        Target(NodeIdentity member) {
            this.member = member;
        }

        // An action may cause another step or stop the node, so the state is complete before the first one.
        void step(Evidence evidence) {
            long nowMillis = nowMillis();
            Suspect.Step step = suspect.step(evidence, nowMillis);
            schedule(nowMillis);
            for (Suspect.Action action : step.actions()) {
                perform(action);
                if (isStopped) {
                    return;
                }
            }
            if (step.verdict() != null) {
                conclude(step.verdict());
            }
        }

        void schedule(long nowMillis) {
            long dueMillis = suspect.dueMillis();
            if (dueMillis != timerMillis) {
                timer.cancel();
                timerMillis = dueMillis;
                timer = dueMillis == Suspect.NEVER
                        ? TimerHandle.NONE
                        : timers.setTimer(Math.max(1, dueMillis - nowMillis), this::onTimer);
            }
            keepIn(crashChecks, suspect.mayHaveCrashed());
            keepIn(resumeQueue, suspect.isUnseenSinceResume());
            if (suspect.isSettled()) {
                targets.remove(member);
            }
        }

        private void onTimer() {
            timerMillis = Suspect.NEVER;
            step(Evidence.TIMER);
        }

        private void keepIn(Set<Target> index, boolean belongs) {
            if (belongs) {
                index.add(this);
            } else {
                index.remove(this);
            }
        }

        private void perform(Suspect.Action action) {
            switch (action) {
                case KEEP_ALIVE -> lifeLine().keepAliveNow(member);
                case SYN -> node.sendSyn(member.gossipAddress());
                case KNOCK -> knock(member);
                case IDENTIFY -> connection = identify(member, this::step);
                case TEST_UDP_PORT -> portTest = network().probe(member.gossipAddress());
                case HANG_UP -> hangUp();
                case EXCUSE -> node.excuse(member, times().pauseTimeoutMillis());
                case REPORT_SILENCE -> reports.add(member, 2 * times().silenceTimeoutMillis());
                // This report lasts just long enough for every member to try one connection.
                case REPORT_PAUSE -> reports.add(member, times().overdueMillis());
                case WITHDRAW_REPORT -> reports.withdraw(member);
            }
        }

        private void conclude(Suspect.Verdict verdict) {
            switch (verdict) {
                case NOT_PAUSED -> {
                    node.excuse(member, 0);
                    node.setPause(member, Pause.NONE);
                }
                case PAUSED -> node.setPause(member, Pause.SHORT);
                case LONG_PAUSED -> node.setPause(member, Pause.LONG);
                case UNREACHABLE -> node.unreachable(member);
                case CRASHED, REPLACED -> lifeLine().gone(member, suspect.cause());
            }
        }

        void hangUp() {
            if (connection != null) {
                connection.close();
                connection = null;
            }
            finishPortTest();
        }

        private boolean finishPortTest() {
            Environment.PortProbe running = portTest;
            portTest = null;
            return running != null && running.finish();
        }

        @Override
        public ProbeTimes times() {
            return node.times();
        }

        @Override
        public boolean isLive() {
            return ring.isLive(member);
        }

        @Override
        public boolean isOnRing() {
            return lifeLine != null && ring.livenessAddressOf(member) != null;
        }

        @Override
        public long heartbeat() {
            return node.heartbeat(member);
        }

        @Override
        public long silenceMillis() {
            return node.silenceMillis(member);
        }

        @Override
        public double suspicion() {
            return node.suspicion(member);
        }

        @Override
        public Suspect.Line incomingLine() {
            return lifeLine().incomingLine(member);
        }

        @Override
        public boolean isUdpPortClosed() {
            return finishPortTest();
        }

        @Override
        public boolean hasSuccessor() {
            return ring.hasSuccessor(member);
        }

        @Override
        public boolean hasOwnReport() {
            return reports.isOwn(member);
        }

        @Override
        public boolean hasThirdMember() {
            return ring.hasThirdMember();
        }

        @Override
        public boolean hasTurn() {
            return resumeQueue.size() < MAX_PROBED_AFTER_RESUME
                    || resumeQueue.stream().limit(MAX_PROBED_AFTER_RESUME).anyMatch(this::equals);
        }

        @Override
        public long datagrams() {
            return datagrams;
        }
    }
}
