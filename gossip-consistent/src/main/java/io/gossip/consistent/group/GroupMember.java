/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.consistent.message.Founders;
import io.gossip.consistent.message.Message;
import io.gossip.consistent.message.MessageCodec;
import io.gossip.consistent.message.Voter;
import io.gossip.consistent.state.Answer;
import io.gossip.consistent.state.Command;
import io.gossip.consistent.state.Fact;
import io.gossip.transport.bus.GroupKey;
import io.gossip.transport.context.TimerHandle;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster as part of its one group: it founds or finds it, votes if it is asked to, and has it do things.
 *
 * <p>Confined to the thread that its environment call it on.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a sign of life that is lost is followed by another
public final class GroupMember {
    static final long TICK_MILLIS = 100;
    /** So many ticks between two signs of life, and between two attempts to found a group. */
    private static final int TICKS = 4;

    /** So long a member waits for all that are expected: a group with fewer voters is easily lost. */
    private static final int EARLY_TICKS = 20;

    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int LATER = 16;

    private final String self;
    private final GroupSettings settings;
    private final Environment environment;
    private final Founding founding;
    private final BootstrapGate gate;
    private final Calls calls;
    private final Claims claims;
    private Census others = new Census(Map.of(), Set.of());
    private @Nullable String group;
    private @Nullable String otherGroup;
    private @Nullable VoterNode voter;
    private long lastAdmission = -1;
    private String published = "";
    private int ticks;
    private int troubledTicks;
    private TimerHandle timer = TimerHandle.NONE;
    private @Nullable Departure departure;
    private boolean isStopped;
    private boolean hasLeaveTimedOut;
    private long refused;

    /** {@code self} is a name that no member had before it, not even an earlier run of the same program. */
    public GroupMember(String self, GroupSettings settings, Environment environment) {
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.founding = new Founding(self, settings.expectedMembers(), settings.voters(), this::send);
        this.gate = new BootstrapGate(environment);
        Lease lease = new Lease(settings.sessionMillis(), environment.nanoTime());
        this.calls = new Calls(self, environment, this::send, lease, this::sessionEnded);
        this.claims = new Claims(calls, lease, environment);
    }

    private void sessionEnded() {
        claims.sessionEnded(hasLeft() ? Reasons.LEFT : Reasons.CUT_OFF);
    }

    private boolean hasLeft() {
        return isStopped || departure != null;
    }

    /** Begins; {@link #look} and {@link #received} may be called from now on. */
    public void start() {
        tick();
    }

    // ---- what it hears

    /**
     * Tells who is there.
     *
     * @param members the other living members, and what each has published; empty for nothing yet
     * @param departed members that are certainly gone, and not only silent
     */
    public void look(Map<String, String> members, Set<String> departed) {
        others = new Census(members, departed);
        others.groups().forEach(this::belong);
        otherGroup = group == null ? null : others.rivalOf(group);
        if (group != null && otherGroup != null) {
            // The other group may have granted the same locks.
            claims.sessionEnded(Reasons.twoGroups(group, otherGroup));
            calls.endSession(calls.session());
        }
        tellCalls();
        String leader = calls.leader();
        if (leader != null && !leader.equals(self) && !members.containsKey(leader)) {
            calls.leaderLost();
        }
    }

    private void tellCalls() {
        String name = group;
        if (name != null) {
            TreeSet<String> voters = new TreeSet<>(others.voters(name));
            if (voter != null) {
                voters.add(self);
            }
            calls.group(name, List.copyOf(voters));
        }
    }

    /** Takes a message of another member; does nothing with what is none. */
    public void received(String from, byte[] bytes) {
        Message message = MessageCodec.read(bytes);
        if (message != null && !isStopped) {
            received(from, message);
        }
    }

    private void received(String from, Message message) {
        VoterNode node = voter;
        if (message instanceof Message.Raft raft) {
            if (node != null
                    && node.self().admission() == raft.admission()
                    && raft.message().getGroupId().equals(group)) {
                node.receive(raft.message());
            }
        } else if (message instanceof Message.Call call) {
            if (node != null && call.group().equals(group)) {
                node.serve(from, call.request());
            } else {
                send(from, new Message.Reply(call.request().number(), Message.Outcome.ASK_AGAIN, null, null));
            }
        } else if (message instanceof Message.Reply reply) {
            calls.replied(from, reply);
        } else if (message instanceof Message.Granted granted) {
            claims.granted(granted);
        } else if (message instanceof Message.Vote vote) {
            vote(vote.founders(), vote.admission(), List.of());
        } else if (message instanceof Message.Belong belong) {
            belong(belong.group());
        } else {
            found(from, message);
        }
    }

    // ---- how it comes to a group

    private void found(String from, Message message) {
        String known = group;
        if (known != null) {
            if (message instanceof Message.Prepare || message instanceof Message.Propose) {
                send(from, new Message.Belong(known));
            }
        } else if (gate.obstacle() == null) {
            gate.warnIfOverridden();
            bootstrap(from, message);
        }
    }

    private void bootstrap(String from, Message message) {
        if (message instanceof Message.Prepare prepare) {
            founding.prepare(from, prepare);
        } else if (message instanceof Message.Promise promise) {
            founding.promise(from, promise);
        } else if (message instanceof Message.Propose propose) {
            founding.propose(from, propose);
        } else if (message instanceof Message.Agree agree) {
            Founders founders = founding.agree(from, agree);
            if (founders != null) {
                belong(founders.group());
                founders.members().forEach(member -> send(member, new Message.Vote(founders, 0)));
            }
        }
    }

    /** Of a group and the one that an operator has made of it, the latter counts. */
    private void belong(String name) {
        if (group == null || GroupName.restarts(name) > GroupName.restarts(group)) {
            stopVoting();
            lastAdmission = -1;
            calls.endSession(calls.session());
            calls.leaderLost();
            group = name;
            troubledTicks = 0;
            otherGroup = others.rivalOf(name);
            publish();
        }
    }

    /**
     * Makes a new group of this member, which all others will belong to, in place of one whose majority is lost for good, or of two.
     * Maps and counters are as this member knows them, if it votes, else empty; all locks are free.
     *
     * @param allowEmpty whether to do it though this member does not vote
     * @return whether it had maps and counters to go on from
     * @throws IllegalStateException if it has left, or that would only do harm
     */
    public boolean restart(boolean allowEmpty) {
        if (hasLeft()) {
            throw new IllegalStateException(Reasons.LEFT);
        }
        view().requireRestartable(troubledTicks * TICK_MILLIS, allowEmpty);
        VoterNode former = voter;
        List<List<Fact>> legacy = former == null ? List.of() : former.legacy();
        int restarts = group == null ? 0 : GroupName.restarts(group); // it belongs to the latest that it has heard of
        vote(new Founders(GroupName.create(restarts + 1, environment.random()), List.of(self)), 0, legacy);
        return legacy.stream().flatMap(List::stream).anyMatch(fact -> fact.kind() != Fact.Kind.TIME);
    }

    private void vote(Founders founders, long admission, List<List<Fact>> legacy) {
        belong(founders.group());
        if (admission <= lastAdmission || !founders.group().equals(group) || departure != null) {
            return; // to be the same voter twice would be to forget what one has agreed to
        }
        lastAdmission = admission;
        stopVoting();
        VoterNode node = new VoterNode(founders, new Voter(self, admission), settings, environment, this::send);
        voter = node;
        node.start(legacy);
        publish();
    }

    private void stopVoting() {
        VoterNode node = voter;
        voter = null;
        if (node != null) {
            node.stop();
            publish();
        }
    }

    private void publish() {
        VoterNode node = voter;
        String role =
                node == null || !node.votes() ? "" : self.equals(node.leader()) ? GroupKey.LEADER : GroupKey.VOTER;
        String text = group == null ? "" : group + role;
        if (!text.equals(published)) {
            published = text;
            environment.publish(text);
        }
        tellCalls();
    }

    // ---- what it does unasked

    private void tick() {
        if (isStopped) {
            return;
        }
        timer = environment.setTimer(TICK_MILLIS, this::tick);
        claims.checkLease();
        gate.tick();
        boolean isTurn = ticks++ % TICKS == 0;
        TreeSet<String> members = new TreeSet<>(others.live().keySet());
        members.add(self);
        // One begins, so that attempts do not meet; the others only in case that it cannot reach enough of them.
        boolean isFirst = settings.expectedMembers() == 1
                || members.first().equals(self)
                || environment.random().nextInt(LATER) == 0;
        boolean isEarly = ticks < EARLY_TICKS && members.size() < settings.expectedMembers();
        if (group == null
                && (isTurn || founding.isYoung())
                && settings.mayFound()
                && isFirst
                && !isEarly
                && gate.obstacle() == null
                && !environment.awaitsGroup()) {
            founding.attempt(members, GroupName.create(0, environment.random()));
        }
        VoterNode node = voter;
        if (node != null) {
            node.review(members, others.gone());
            if (node.isOver()) {
                stopVoting();
            }
            publish(); // it may have begun to lead
        }
        boolean isKnown = calls.session() != 0 || voter != null;
        if (isKnown && (isTurn || departure != null)) {
            sayPresent();
        }
        calls.tick();
        troubledTicks = view().trouble() == null ? 0 : troubledTicks + 1;
        calls.endSilentSession(2 * settings.sessionMillis() / TICK_MILLIS);
        stopWhenOut();
    }

    private void stopWhenOut() {
        boolean isOut = (voter == null || others.live().isEmpty()) && calls.session() == 0;
        if (departure != null && (isOut || departure.isOverdue(environment.nanoTime(), calls))) {
            hasLeaveTimedOut = !isOut;
            stop();
        }
    }

    /** {@return whether this member stopped before the group had confirmed that it left} */
    public boolean hasLeaveTimedOut() {
        return hasLeaveTimedOut;
    }

    private void sayPresent() {
        VoterNode node = voter;
        long admission = node == null ? 0 : node.self().admission();
        long session = calls.session();
        calls.call(Command.presence(self, admission, departure != null), PATIENCE_NANOS)
                .thenAccept(answer -> {
                    if (!answer.isDone()) {
                        calls.endSession(session);
                    }
                    if (answer.number() == 0 && node != null && node == voter) {
                        stopVoting(); // it was removed while it did not listen
                    }
                });
    }

    private void send(String member, Message message) {
        if (isStopped) {
            return;
        }
        if (member.equals(self)) {
            received(self, message);
        } else {
            environment.send(member, MessageCodec.write(message));
        }
    }

    // ---- what it is asked for

    /** {@return the answer of the group; fails with a sentence that says why there is none} */
    public CompletableFuture<Answer> call(Command command) {
        return unlessRefused(() -> calls.call(command, PATIENCE_NANOS));
    }

    /** {@return the lock, when it is this member's turn; fails after {@code patienceMillis}} */
    public CompletableFuture<HeldLock> acquire(String lock, long patienceMillis) {
        return unlessRefused(() -> claims.acquire(lock, patienceMillis));
    }

    private <T> CompletableFuture<T> unlessRefused(Supplier<CompletableFuture<T>> operation) {
        String reason = refusal();
        CompletableFuture<T> answer =
                reason == null ? operation.get() : CompletableFuture.failedFuture(new IllegalStateException(reason));
        return answer.whenComplete((given, failure) -> refused += failure instanceof IllegalStateException ? 1 : 0);
    }

    private @Nullable String refusal() {
        if (hasLeft()) {
            return Reasons.LEFT;
        }
        return group == null || otherGroup == null ? null : Reasons.twoGroups(group, otherGroup);
    }

    /** {@return how the group looks from here} */
    public GroupView view() {
        VoterNode node = voter != null && voter.votes() ? voter : null;
        String leader = node == null ? others.leader(group) : node.leader();
        String trouble = refusal();
        if (trouble == null && (leader == null || calls.isSilentFor(PATIENCE_NANOS))) {
            trouble = group == null ? whyNoGroup() : Reasons.NO_MAJORITY;
        }
        List<String> voters = node == null ? others.voters(group) : node.voters();
        return new GroupView(group, leader, voters, node != null, otherGroup, refused, trouble);
    }

    private String whyNoGroup() {
        String obstacle = gate.obstacle();
        return obstacle == null ? Reasons.NO_GROUP : Reasons.bootstrapDelayed(obstacle);
    }

    /** Frees its locks, hands over to others if it votes, and stops; {@return completes when it has} */
    public CompletableFuture<Void> leave() {
        Departure left = departure;
        if (left == null && isStopped) {
            return CompletableFuture.completedFuture(null);
        }
        if (left == null) {
            left = new Departure(environment.nanoTime());
            departure = left;
            claims.sessionEnded(Reasons.LEFT); // before the group can grant the locks to others
            long session = calls.session();
            if (session != 0) {
                calls.call(Command.end(session), Departure.MOST_NANOS).thenAccept(ended -> {
                    calls.endSession(session);
                    stopWhenOut();
                });
            }
            if (voter != null) {
                sayPresent();
            }
            stopWhenOut();
        }
        return left.done;
    }

    /** Stops at once, as a process that ends does. */
    public void stop() {
        if (!isStopped) {
            isStopped = true;
            stopVoting();
            timer.cancel();
            calls.stop();
            sessionEnded();
        }
        if (departure != null) {
            departure.done.complete(null);
        }
    }
}
