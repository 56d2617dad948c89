/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.GetCounter;
import io.gossip.consistent.internal.state.StateMachineOperation.SetIfEqual;
import io.gossip.consistent.internal.state.StateMachineResponse.CounterValue;
import io.gossip.consistent.internal.state.StateMachineResponse.SetResult;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;

/** A linearizable counter in the Raft group. */
record RaftCounter(ConsistentData data, String name) implements Counter {
    @Override
    public Future<Long> get() {
        return data.submit(new GetCounter(name), CounterValue::value);
    }

    @Override
    public Future<Long> incrementAndGet() {
        return addAndGet(1);
    }

    @Override
    public Future<Long> getAndIncrement() {
        return getAndAdd(1);
    }

    @Override
    public Future<Long> decrementAndGet() {
        return addAndGet(-1);
    }

    @Override
    public Future<Long> addAndGet(long amount) {
        return data.submit(new Add(name, amount), CounterValue::value);
    }

    @Override
    public Future<Long> getAndAdd(long amount) {
        return data.submit(new Add(name, amount), response -> response.value() - amount);
    }

    @Override
    public Future<Boolean> compareAndSet(long expected, long value) {
        return data.submit(new SetIfEqual(name, expected, value), SetResult::isApplied);
    }
}
