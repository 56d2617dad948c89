/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.spi.cluster.NodeListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The members that the application sees, in {@code getNodes()} and through its {@link NodeListener}.
 *
 * <p>Applications take {@code nodeLeft} as final, and delete what the member owned. So a member that is merely <em>silent</em> stays
 * listed for {@code node-left-delay} after it was declared dead, and its return causes no event. The wait ends as soon as the member
 * table finds it {@linkplain Member#isProbablyGone pointless}. Keyed routing and barriers must not wait, and use the reachable members instead.
 *
 * <p><b>Threads:</b> confined to the context of the node, except for {@link #nodeIds}, {@link #hasDelay} and {@link #listener}.
 */
public final class Roster {
    /** The delay runs in steps, so that a pause of this member, in which it cannot hear the other, does not use it up. */
    private static final long STEP_MILLIS = 1_000;

    private record Change(Member member, boolean isPresent) {}

    private final Member self;
    private final long delayMillis;
    private final TimerScheduler timers;
    private final Consumer<List<Member>> updateRoutes;
    private final Map<NodeIdentity, String> listed = new TreeMap<>();
    private final Map<Member, TimerHandle> silent = new LinkedHashMap<>();
    private final List<Change> changes = new ArrayList<>();
    private Runnable beforeSilentLeft = () -> {};
    private volatile List<String> nodeIds = List.of();
    private volatile @Nullable NodeListener listener;

    /** {@code updateRoutes} runs in each step when the list is up to date, and before the listener is notified. It gets the unlisted members. */
    Roster(Member self, Duration delay, TimerScheduler timers, Consumer<List<Member>> updateRoutes) {
        this.self = self;
        this.delayMillis = delay.toMillis();
        this.timers = timers;
        this.updateRoutes = updateRoutes;
    }

    /** {@return the Vert.x node ids, including that of this member} The order is the same at every member. */
    public List<String> nodeIds() {
        return nodeIds;
    }

    /**
     * {@return whether {@code getNodeInfo} may answer for a member} Without a delay, a mere hiccup unlists a member, and replies must still
     * reach it.
     */
    public boolean answersFor(String nodeId) {
        return delayMillis == 0 || nodeIds.contains(nodeId);
    }

    boolean hasDelay() {
        return delayMillis > 0;
    }

    /** Sets what runs before the application learns that a member has left, if silence is the only evidence. */
    public void beforeSilentLeft(Runnable action) {
        beforeSilentLeft = action;
    }

    void listener(NodeListener value) {
        listener = value;
    }

    /** {@return whether a member is listed although it was declared dead} */
    boolean awaits(Member member) {
        return silent.containsKey(member);
    }

    /** {@return the members that it {@link #awaits}} */
    List<Member> awaited() {
        return List.copyOf(silent.keySet());
    }

    /** Records that a member has begun or ceased to be present. */
    void presenceChanged(Member member, boolean isPresent) {
        if (!isPresent && delayMillis > 0 && isSilent(member)) {
            countDown(member, delayMillis);
        } else if (!endWait(member)) {
            changes.add(new Change(member, isPresent));
        }
    }

    /** Ends a step of the member table, which may have concluded that a silent member is gone without an event about that member. */
    void endStep() {
        if (!silent.isEmpty()) {
            List<Change> gone = silent.keySet().stream()
                    .filter(member -> !isSilent(member))
                    .map(member -> new Change(member, false))
                    .toList();
            gone.forEach(change -> endWait(change.member()));
            changes.addAll(0, gone); // before their successors
        }
        List<Change> due = List.copyOf(changes);
        changes.clear();
        if (due.stream().anyMatch(change -> !change.isPresent() && mayBeCutOff(change.member()))) {
            beforeSilentLeft.run();
        }
        due.forEach(change -> listed.compute(
                change.member().identity(),
                (identity, former) -> change.isPresent() ? EventBusReservedKeys.nodeId(identity) : null));
        if (!due.isEmpty()) {
            nodeIds = List.copyOf(listed.values());
        }
        updateRoutes.accept(due.stream()
                .filter(change -> !change.isPresent())
                .map(Change::member)
                .toList());
        due.forEach(this::report);
    }

    private static boolean isSilent(Member member) {
        return !member.isLive() && !member.isProbablyGone();
    }

    /** A silent member can expire from the member list before its delay is over. */
    private static boolean mayBeCutOff(Member member) {
        return isSilent(member) || !(member.isListed() || member.hasCertainlyEnded());
    }

    private void countDown(Member member, long remainingMillis) {
        if (remainingMillis > 0) {
            long step = Math.min(STEP_MILLIS, remainingMillis);
            silent.put(member, timers.setTimer(step, () -> countDown(member, remainingMillis - step)));
        } else {
            silent.remove(member);
            changes.add(new Change(member, false));
            endStep();
        }
    }

    /** {@return whether the member was waited for} */
    private boolean endWait(Member member) {
        TimerHandle timer = silent.remove(member);
        if (timer != null) {
            timer.cancel();
        }
        return timer != null;
    }

    private void report(Change change) {
        NodeListener current = listener;
        if (current == null || change.member().equals(self)) {
            return;
        }
        String nodeId = EventBusReservedKeys.nodeId(change.member().identity());
        if (change.isPresent()) {
            current.nodeAdded(nodeId);
        } else {
            current.nodeLeft(nodeId);
        }
    }
}
