/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import io.gossip.consistent.internal.state.ClientRequest;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the unfinished calls, and numbers them. Only a window of them is in flight, and the others wait in a FIFO queue. A burst
 * therefore cannot fill the leader's log or delay keep-alives, which bypass the window. Not thread-safe.
 */
final class CallWindow {
    private static final long MAX_CHARACTERS = 2_000_000;

    private final Deque<Call<?>> queue = new ArrayDeque<>();

    /** By request number, in ascending order. */
    private final SequencedMap<Long, Call<?>> inFlight = new LinkedHashMap<>();

    private int calls;
    private long characters;
    private long nextNumber = ClientRequest.PROBE_NUMBER + 1;

    long nextNumber() {
        return nextNumber;
    }

    /** {@return the lowest number in flight, which must exist} */
    long oldestNumber() {
        return inFlight.sequencedKeySet().getFirst();
    }

    @Nullable
    Call<?> inFlight(long number) {
        return inFlight.get(number);
    }

    Collection<Call<?>> inFlight() {
        return Collections.unmodifiableCollection(inFlight.values());
    }

    Collection<Call<?>> queued() {
        return Collections.unmodifiableCollection(queue);
    }

    /** {@return a copy of the matching calls, with those in flight first} */
    List<Call<?>> calls(Predicate<Call<?>> condition) {
        return Stream.concat(inFlight.values().stream(), queue.stream())
                .filter(condition)
                .toList();
    }

    boolean hasCalls() {
        return !queue.isEmpty() || !inFlight.isEmpty();
    }

    /** {@return whether a call that is not urgent is in flight} */
    boolean isInUse() {
        return calls > 0;
    }

    boolean isFull() {
        return calls >= RaftGroupClient.WINDOW_CALLS || characters >= MAX_CHARACTERS;
    }

    @Nullable
    Call<?> head() {
        return queue.peek();
    }

    void enqueue(Call<?> call) {
        queue.add(call);
    }

    void dropHead() {
        queue.remove();
    }

    void dropQueued(Predicate<Call<?>> condition) {
        queue.removeIf(condition);
    }

    /** Moves the head of the queue into the window. */
    void admitHead(long session) {
        Call<?> call = queue.remove();
        call.becomeWindowed(nextNumber++, session);
        calls++;
        characters += call.command().length();
        inFlight.put(call.number(), call);
    }

    void admitUrgently(Call<?> call) {
        call.becomeUrgent(nextNumber++);
        inFlight.put(call.number(), call);
    }

    /** Returns a call in flight to the head of the queue. */
    void requeue(Call<?> call) {
        release(call);
        call.becomeQueued();
        queue.addFirst(call);
    }

    /** Frees the number and the room of a call, if it is in flight. */
    void release(Call<?> call) {
        if (inFlight.remove(call.number()) != null && call.takesRoom()) {
            calls--;
            characters -= call.command().length();
        }
    }
}
