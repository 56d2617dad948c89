/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import io.gossip.core.engine.Effect;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.PrefixListeners;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.vertx.core.Handler;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The application's handlers and observers of a node. An exception in one is logged and does not affect the others.
 * Confined to the node's context, but handlers may be set from any thread.
 */
public final class ApplicationListenerDispatcher {
    /** One registration, which has its own identity so that the same handler can be registered twice. */
    private static final class Observer {
        private final Handler<List<ClusterEvent>> handler;

        Observer(Handler<List<ClusterEvent>> handler) {
            this.handler = handler;
        }
    }

    private final RateLimitedLog log;
    private final PrefixListeners prefixes;
    private final List<Observer> observers = new CopyOnWriteArrayList<>();
    private final List<Handler<List<MemberEvent>>> tableReaders = new CopyOnWriteArrayList<>();
    private final List<Runnable> pauseObservers = new CopyOnWriteArrayList<>();
    private final List<Runnable> refillObservers = new CopyOnWriteArrayList<>();
    private final List<Handler<Duration>> roundObservers = new CopyOnWriteArrayList<>();
    private volatile @Nullable Handler<List<ClusterEvent>> changeHandler;
    private volatile @Nullable Runnable catchUpHandler;
    private volatile @Nullable Handler<List<NodeSnapshot>> liveNodesHandler;
    private volatile @Nullable Handler<Effect.Notice> noticeHandler;
    private volatile @Nullable Handler<Duration> roundHandler;

    public ApplicationListenerDispatcher(RateLimitedLog log) {
        this.log = log;
        this.prefixes = new PrefixListeners(failure -> failed("key listener", failure));
    }

    public void changeHandler(@Nullable Handler<List<ClusterEvent>> handler) {
        changeHandler = handler;
    }

    public void catchUpHandler(@Nullable Runnable handler) {
        catchUpHandler = handler;
    }

    public void liveNodesHandler(@Nullable Handler<List<NodeSnapshot>> handler) {
        liveNodesHandler = handler;
    }

    public void noticeHandler(@Nullable Handler<Effect.Notice> handler) {
        noticeHandler = handler;
    }

    public void roundHandler(@Nullable Handler<Duration> handler) {
        roundHandler = handler;
    }

    /** Adds an observer of round durations, and returns the action that removes it. */
    public Runnable observeRounds(Handler<Duration> observer) {
        roundObservers.add(observer);
        return () -> roundObservers.remove(observer);
    }

    /** Adds an observer of cluster events, and returns the action that removes it. */
    public Runnable observe(Handler<List<ClusterEvent>> handler) {
        Observer observer = new Observer(handler);
        observers.add(observer);
        return () -> observers.remove(observer);
    }

    /** Adds an observer of the members' pauses, and returns the action that removes it. */
    public Runnable observePauses(Runnable observer) {
        pauseObservers.add(observer);
        return () -> pauseObservers.remove(observer);
    }

    public void pauseChanged() {
        pauseObservers.forEach(observer -> invoke("observer", Runnable::run, observer));
    }

    /** Adds an observer of the steps that may end a refill, and returns the action that removes it. */
    public Runnable observeRefills(Runnable observer) {
        refillObservers.add(observer);
        return () -> refillObservers.remove(observer);
    }

    public void refillsMayHaveEnded() {
        refillObservers.forEach(observer -> invoke("observer", Runnable::run, observer));
    }

    public void observeMembers(Handler<List<MemberEvent>> reader) {
        tableReaders.add(reader);
    }

    public void membersChanged(List<MemberEvent> events) {
        tableReaders.forEach(reader -> invoke("observer", reader, events));
    }

    public PrefixListeners.Registration subscribe(String prefix, PrefixListeners.KeyListener listener) {
        return prefixes.subscribe(prefix, listener);
    }

    public void changed(List<ClusterEvent> events) {
        invoke("change handler", changeHandler, events);
        observers.forEach(observer -> invoke("observer", observer.handler, events));
        // PrefixListeners catches exceptions per listener. An Error in one listener skips the others for this event.
        events.forEach(event -> invoke("key listener", prefixes::dispatch, event));
    }

    public void liveNodesChanged(List<NodeSnapshot> nodes) {
        invoke("live nodes handler", liveNodesHandler, nodes);
    }

    public void catchUpSuggested() {
        Runnable handler = catchUpHandler;
        if (handler != null) {
            invoke("catch-up handler", ignored -> handler.run(), Boolean.TRUE);
        }
    }

    public void noticed(Effect.Notice notice) {
        invoke("notice handler", noticeHandler, notice);
    }

    public void roundDone(long nanos) {
        Handler<Duration> handler = roundHandler;
        if (handler != null) {
            invoke("round handler", handler, Duration.ofNanos(nanos));
        }
        roundObservers.forEach(observer -> invoke("round observer", observer, Duration.ofNanos(nanos)));
    }

    private <E> void invoke(String role, @Nullable Handler<E> handler, E event) {
        if (handler != null) {
            try {
                handler.handle(event);
            } catch (RuntimeException | AssertionError | StackOverflowError failure) {
                failed(role, failure);
            }
        }
    }

    private void failed(String role, Throwable failure) {
        log.log(
                Level.ERROR,
                role,
                () -> "The application's " + role + " threw an exception. The gossip node keeps running, and does not"
                        + " deliver the event again. Fix the code that the stack trace shows",
                failure);
    }
}
