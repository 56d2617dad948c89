/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.vertx.core.Context;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A verticle, or an instance of a singleton with all its verticles, and the locks that it holds or waits for. Thread-safe. */
final class LockOwner {
    /** The instance of a singleton, which owns the locks of its verticles too. {@code onLateRequest} gets those requested after its end. */
    record Singleton(LockOwner owner, BooleanSupplier isStopping, Consumer<RaftLockHandle> onLateRequest) {}

    private final Context context;
    private final @Nullable Singleton singleton;

    /** Each with the context that requested it. */
    private final Map<RaftLockHandle, Context> locks = new LinkedHashMap<>();

    private boolean hasEnded;

    /** {@code singleton} is the instance that a verticle is part of, if any. */
    LockOwner(Context context, @Nullable Singleton singleton) {
        this.context = context;
        this.singleton = singleton;
    }

    @Nullable
    Singleton singleton() {
        return singleton;
    }

    /** Records a request. One that follows the end has no owner, because the code of other verticles may run on this context. */
    void add(RaftLockHandle lock) {
        put(lock, context);
        if (singleton != null && !singleton.owner().put(lock, context)) {
            singleton.onLateRequest().accept(lock);
        }
    }

    private synchronized boolean put(RaftLockHandle lock, Context requester) {
        if (!hasEnded) {
            locks.put(lock, requester);
        }
        return !hasEnded;
    }

    synchronized void remove(RaftLockHandle lock) {
        locks.remove(lock);
        if (singleton != null) {
            singleton.owner().remove(lock);
        }
    }

    /** Withdraws the waiting requests, and returns the held locks with their contexts. Further calls return none. */
    Map<RaftLockHandle, Context> end() {
        Map<RaftLockHandle, Context> left;
        synchronized (this) {
            hasEnded = true;
            left = new LinkedHashMap<>(locks);
            locks.clear();
        }
        left.keySet().forEach(RaftLockHandle::withdraw);
        left.keySet().removeIf(lock -> !lock.isHeld());
        return left;
    }
}
