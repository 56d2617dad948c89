/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.consistent.LockOwner.Singleton;
import io.gossip.consistent.internal.node.GossipRaftMemberEnvironment;
import io.gossip.consistent.internal.vertx.Deployments;
import io.gossip.transport.internal.vertx.CallerContextDispatcher;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The application's locks on one member, and their owners. Thread-safe.
 *
 * <p>A lock belongs to the verticle on whose context it was requested, and that context stores the {@link LockOwner} under this
 * object. An undeployed verticle keeps its locks, because it may have passed them on. A singleton does not, because the library
 * chooses when to stop it, and its next instance needs the same locks.
 *
 * <p>The context is only evidence: a cached future runs the handlers of every verticle on the context that created it. So no request is
 * refused for its context, and {@link ClusterSingleton#setKeepLocks} turns the release off.
 */
final class Locks {
    private final GossipRaftMemberEnvironment environment;
    private final BoundedOperationDispatcher operations;
    private final CallerContextDispatcher callbacks;
    private final LeaseWatch lease;
    private final OrphanedLocks orphans;

    Locks(
            GossipRaftMemberEnvironment environment,
            BoundedOperationDispatcher operations,
            CallerContextDispatcher callbacks,
            long leaseMillis) {
        this.environment = environment;
        this.operations = operations;
        this.callbacks = callbacks;
        this.lease = new LeaseWatch(environment.member().lease());
        this.orphans = new OrphanedLocks(environment, leaseMillis);
    }

    Future<GossipLock> acquire(String name, long timeoutMillis) {
        return new RaftLockHandle(name, this, caller())
                .request(() -> environment.member().acquire(name, timeoutMillis));
    }

    /** {@return whether the caller runs on a context of a singleton's instance that is stopping or has stopped} */
    boolean isCallerFormerSingleton() {
        Context context = Vertx.currentContext();
        LockOwner owner = context == null ? null : context.get(this);
        Singleton singleton = owner == null ? null : owner.singleton();
        return singleton != null && singleton.isStopping().getAsBoolean();
    }

    private @Nullable LockOwner caller() {
        Context context = Vertx.currentContext();
        return context == null || context.deploymentID() == null ? null : ownerOf(context);
    }

    /** {@return the owner for a verticle's context} The first call must precede the undeployment, when Vert.x forgets the ancestors. */
    LockOwner ownerOf(Context context) {
        LockOwner known = context.get(this);
        return known == null ? register(Deployments.unwrap(context), singletonAbove(context)) : known;
    }

    private @Nullable Singleton singletonAbove(Context context) {
        for (Context ancestor : Deployments.ancestors(context)) {
            LockOwner owner = ancestor.get(this);
            if (owner != null) {
                return owner.singleton();
            }
        }
        return null;
    }

    /** Two blocking tasks of one verticle may both register it. That is harmless, because each owner ends with the verticle. */
    private LockOwner register(Context context, @Nullable Singleton singleton) {
        LockOwner owner = new LockOwner(context, singleton);
        context.put(this, owner);
        Deployments.whenUndeployed(context, () -> {
            Set<RaftLockHandle> held = owner.end().keySet();
            boolean isHandledElsewhere = Deployments.isVertxClosing(context)
                    || (singleton != null && singleton.isStopping().getAsBoolean());
            if (!held.isEmpty() && !isHandledElsewhere) {
                environment.warn("The verticle " + Deployments.name(context) + " was undeployed without releasing "
                        + OrphanedLocks.describe(held) + ". A lock stays held until it is released or this member"
                        + " leaves. Unless the verticle has passed it on, release it before stop() completes");
            }
        });
        return owner;
    }

    /** Makes a singleton's instance the owner of the locks that its verticle and the descendants will request. */
    void singletonStarts(String name, Context root, BooleanSupplier isStopping) {
        AtomicBoolean hasWarned = new AtomicBoolean();
        register(root, new Singleton(new LockOwner(root, null), isStopping, lock -> {
            if (!hasWarned.getAndSet(true)) {
                environment.warn("Code on the context of the stopped singleton '" + name + "' requested "
                        + OrphanedLocks.describe(List.of(lock)) + ", which will not be released automatically."
                        + " If that is the singleton's own work, make its stop() wait for it. If it shares futures"
                        + " with other verticles, use ClusterSingleton.setKeepLocks(true) to protect their locks");
            }
        }));
    }

    /** Revokes the locks of a singleton's instance, unless it keeps them. {@code tree} has the contexts of its verticles, root first. */
    void singletonEnded(String name, List<Context> tree, boolean keepsLocks) {
        LockOwner root = tree.get(0).get(this);
        Map<RaftLockHandle, Context> held =
                Objects.requireNonNull(root.singleton()).owner().end();
        if (held.isEmpty()) {
            return;
        }
        if (!keepsLocks) {
            Set<Context> contexts = new LinkedHashSet<>(tree);
            contexts.addAll(held.values());
            held.keySet().forEach(RaftLockHandle::revoke);
            onNode(() -> orphans.add(name, held.keySet(), contexts));
        } else if (!Deployments.isVertxClosing(tree.get(0))) {
            environment.warn(
                    "The singleton '" + name + "' stopped without releasing "
                            + OrphanedLocks.describe(held.keySet())
                            + ". With setKeepLocks(true), a lock stays held until it is"
                            + " released or this member leaves. Unless another verticle uses it, release it before stop() completes");
        }
    }

    /** Runs a task on the node's context, after the operations that have been started. */
    void onNode(Runnable task) {
        operations.run(() -> {
            task.run();
            return CompletableFuture.completedFuture(null);
        });
    }

    Vertx vertx() {
        return environment.context().owner();
    }

    BoundedOperationDispatcher operations() {
        return operations;
    }

    CallerContextDispatcher callbacks() {
        return callbacks;
    }

    LeaseWatch lease() {
        return lease;
    }

    OrphanedLocks orphans() {
        return orphans;
    }
}
