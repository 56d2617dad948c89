/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.vertx.core.Completable;
import io.vertx.core.eventbus.EventBus;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code send} and {@code request} choose a paused member only if no other has a consumer, while publications still go to it.
 * Vert.x takes both from one list of consumers, so this class wraps the private node selector of the bus. It uses a proxy, because
 * Vert.x does not export that interface.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class PauseAwareSelector {
    private final Object delegate;
    private final Method selectForSend;
    private final Method selectForPublish;
    private final Set<String> paused;
    private final AtomicInteger turn = new AtomicInteger();

    private PauseAwareSelector(Class<?> type, Object delegate, Set<String> paused) throws NoSuchMethodException {
        this.delegate = delegate;
        this.selectForSend = type.getMethod("selectForSend", String.class, Completable.class);
        this.selectForPublish = type.getMethod("selectForPublish", String.class, Completable.class);
        this.paused = paused;
    }

    /** Wraps the selector of a bus that has not started yet. {@code paused} is a thread-safe view of Vert.x node ids. */
    static void install(EventBus bus, Set<String> paused) throws ReflectiveOperationException {
        Field field = EventBusPrivateFieldAccessor.find(bus, "nodeSelector");
        Class<?> type = field.getType();
        PauseAwareSelector selector = new PauseAwareSelector(type, field.get(bus), paused);
        field.set(
                bus,
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> selector.invoke(method, arguments)));
    }

    @SuppressWarnings("unchecked") // the type of the parameter
    private @Nullable Object invoke(Method method, Object[] arguments) {
        if (paused.isEmpty() || !method.equals(selectForSend)) {
            return call(method, arguments);
        }
        Completable<String> result = (Completable<String>) arguments[1];
        // The selector responds in order. A question from within a response would queue up behind the sender's later
        // messages.
        AtomicReference<@Nullable Iterable<String>> consumers = new AtomicReference<>();
        Completable<Iterable<String>> onAll = (all, failure) -> consumers.set(all);
        call(selectForPublish, arguments[0], onAll);
        Completable<String> onChosen = (chosen, failure) -> {
            Iterable<String> all = consumers.get();
            if (chosen != null && all != null && paused.contains(chosen)) {
                result.succeed(runningOr(chosen, all));
            } else {
                result.complete(chosen, failure);
            }
        };
        return call(selectForSend, arguments[0], onChosen);
    }

    private String runningOr(String chosen, Iterable<String> all) {
        List<String> running = StreamSupport.stream(all.spliterator(), false)
                .filter(nodeId -> !paused.contains(nodeId))
                .toList();
        return running.isEmpty() ? chosen : running.get(Math.floorMod(turn.getAndIncrement(), running.size()));
    }

    /** The selector sends the message before it returns, so the sender must get the exceptions of that unchanged. */
    private @Nullable Object call(Method method, Object... arguments) {
        try {
            return method.invoke(delegate, arguments);
        } catch (InvocationTargetException | IllegalAccessException failure) {
            if (failure.getCause() instanceof Error error) {
                throw error;
            }
            throw failure.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(failure);
        }
    }
}
