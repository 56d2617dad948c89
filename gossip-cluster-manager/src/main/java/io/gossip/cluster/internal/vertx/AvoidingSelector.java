/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.vertx.core.Completable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code send} and {@code request} choose a silent, stalled, paused or refilling member, or one whose connection drains, only if no other has a consumer, while publications still go to it.
 * The same holds for a member whose offer of that address is not ready.
 * Vert.x takes both from one list of consumers, so this class wraps the private node selector of the bus. It uses a proxy, because
 * Vert.x does not export that interface.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class AvoidingSelector {
    private final Object delegate;
    private final Method selectForSend;
    private final Method selectForPublish;
    private final List<Set<String>> avoided;
    private final UnreadyConsumers unready;
    private final AtomicInteger turn = new AtomicInteger();

    private AvoidingSelector(Class<?> type, Object delegate, List<Set<String>> avoided, UnreadyConsumers unready)
            throws NoSuchMethodException {
        this.delegate = delegate;
        this.selectForSend = type.getMethod("selectForSend", String.class, Completable.class);
        this.selectForPublish = type.getMethod("selectForPublish", String.class, Completable.class);
        this.avoided = avoided;
        this.unready = unready;
    }

    /** Wraps a selector of the given interface. {@code avoided} has thread-safe views of Vert.x node ids, the worst choice first. */
    static Object wrap(Class<?> type, Object delegate, List<Set<String>> avoided, UnreadyConsumers unready)
            throws NoSuchMethodException {
        AvoidingSelector selector = new AvoidingSelector(type, delegate, avoided, unready);
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> selector.invoke(method, arguments));
    }

    @SuppressWarnings("unchecked") // the type of the parameter
    private @Nullable Object invoke(Method method, Object[] arguments) {
        if ((avoidsNobody() && unready.isEmpty()) || !method.equals(selectForSend)) {
            return call(method, arguments);
        }
        String address = (String) arguments[0];
        // Read before the routes, because a member ceases to be avoided after they have lost it.
        UnreadyConsumers.Members unreadyMembers = unready.of(address);
        if (avoidsNobody() && unreadyMembers.isEmpty()) {
            return call(method, arguments);
        }
        Completable<String> result = (Completable<String>) arguments[1];
        // The selector responds in order. A question from within a response would queue up behind the sender's later
        // messages.
        AtomicReference<@Nullable Iterable<String>> consumers = new AtomicReference<>();
        Completable<Iterable<String>> onAll = (all, failure) -> consumers.set(all);
        call(selectForPublish, address, onAll);
        Completable<String> onChosen = (chosen, failure) -> {
            Iterable<String> all = consumers.get();
            List<Set<String>> ranked = ranked(unreadyMembers);
            if (chosen != null && all != null && ranked.stream().anyMatch(members -> members.contains(chosen))) {
                result.succeed(bestOr(chosen, all, ranked));
            } else {
                result.complete(chosen, failure);
            }
        };
        return call(selectForSend, address, onChosen);
    }

    private boolean avoidsNobody() {
        for (int i = 0; i < avoided.size(); i++) {
            if (!avoided.get(i).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Only a silent member is a worse choice than one whose offer is not listed. A busy one is the best of those avoided. */
    private List<Set<String>> ranked(UnreadyConsumers.Members members) {
        if (members.isEmpty()) {
            return avoided;
        }
        List<Set<String>> ranked = new ArrayList<>(avoided);
        ranked.add(1, members.unlisted());
        ranked.add(members.busy());
        return ranked;
    }

    private String bestOr(String chosen, Iterable<String> all, List<Set<String>> ranked) {
        List<String> best = StreamSupport.stream(all.spliterator(), false).toList();
        for (Set<String> members : ranked) {
            List<String> others =
                    best.stream().filter(nodeId -> !members.contains(nodeId)).toList();
            best = others.isEmpty() ? best : others;
        }
        return best.isEmpty() || best.contains(chosen)
                ? chosen
                : best.get(Math.floorMod(turn.getAndIncrement(), best.size()));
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
