/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.Member;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.OfferState;
import io.gossip.eventbus.internal.index.StatesKey;
import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.vertx.Loops;
import io.gossip.transport.store.NotStoredException;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The consumers behind the claims of event bus services.
 *
 * <p>A consumer stays registered until its claim has ended, because Vert.x drops the messages that are on their way to one that is
 * unregistered, and because it must get every publication. Until then, the key {@link EventBusReservedKeys#UNREADY} tells the senders to
 * choose another member whenever the offer is not ready.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class BusOffers {
    /** The limit of all waits for work in progress, which is that of the shutdown of a server. */
    private static final long STOP_MILLIS = 10_000;

    /** The part of that time in which a consumer still takes new messages. */
    private static final long IDLE_MILLIS = 5_000;

    private static final long POLL_MILLIS = 50;

    /** The consumers of a claim. The node is that of the cluster manager, which outlives the claim's member. */
    private record Binding(Claim claim, GossipNode node, String address, List<BusConsumer> consumers) {}

    private final LastingContext loop;
    private final LongSupplier clock;
    private final Claims claims;
    private final Interceptors interceptors;

    /** Each stays until its consumers are unregistered, which a blocked context can delay beyond the end of its claim. */
    private final Map<Claim, Binding> bindings = new LinkedHashMap<>();

    BusOffers(LastingContext loop, LongSupplier clock, Claims claims) {
        this.loop = loop;
        this.clock = clock;
        this.claims = claims;
        interceptors = new Interceptors(loop.context().owner().eventBus(), clock);
    }

    /** An address has one routing key, so it can follow the state of only one offer. */
    void requireOneName(OfferKey offer, String address) {
        for (Binding other : bindings.values()) {
            if (other.claim.isActive() && other.claim.hasKeyOf(offer) != other.address.equals(address)) {
                throw new Offers.ConflictException("Cannot offer " + offer + " at the address '" + address
                        + "', because this member offers " + other.claim.offer + " at '" + other.address
                        + "'. Give each address one name, and each name one address");
            }
        }
    }

    void add(Claim claim, GossipNode node, BusConsumer consumer) {
        List<BusConsumer> consumers = bindings.computeIfAbsent(
                        claim, first -> new Binding(claim, node, consumer.address(), new ArrayList<>()))
                .consumers;
        consumers.removeIf(known -> known.equals(consumer) || !known.consumer().isRegistered());
        consumers.add(consumer);
        watchHidden();
    }

    /** Forgets the consumers of a claim, without unregistering them. */
    void remove(Claim claim) {
        Binding binding = bindings.remove(claim);
        if (binding != null) {
            watchHidden();
            route(binding);
        }
    }

    private void watchHidden() {
        interceptors.watch(bindings.values().stream()
                .filter(binding -> binding.consumers.stream().anyMatch(consumer -> consumer.deliveries() == null))
                .map(Binding::address)
                .collect(Collectors.toSet()));
    }

    /** Brings the routing key of a claim's address in line with the current claims. It does nothing for a server. */
    Future<Void> route(Claim claim) {
        Binding binding = bindings.get(claim);
        return binding == null ? Future.succeededFuture() : route(binding);
    }

    private Future<Void> route(Binding binding) {
        Optional<String> value = routingValue(binding.node, binding.address);
        return binding.node
                .withState(access -> access.setReserved(EventBusReservedKeys.UNREADY + binding.address, value))
                .<Void>mapEmpty()
                .recover(failure -> failure instanceof NotStoredException
                        ? Future.succeededFuture() // the key is in effect, and needs no store
                        : Future.failedFuture(failure));
    }

    private Optional<String> routingValue(GossipNode node, String address) {
        List<Claim> bound = bindings.values().stream()
                .filter(binding -> binding.address.equals(address))
                .map(Binding::claim)
                .toList();
        Optional<StatesKey.Entry> ready = bound.stream()
                .filter(claim -> claim.isActive() && claim.isAt(node))
                .flatMap(claim -> claims.entry(node, claim.offer).stream())
                .filter(entry -> entry.state() == OfferState.READY)
                .findFirst();
        if (ready.isPresent()) {
            return ready.filter(StatesKey.Entry::busy).map(busy -> EventBusReservedKeys.BUSY);
        }
        return bound.isEmpty() ? Optional.empty() : Optional.of("");
    }

    /** {@return the members that have not confirmed a routing key, and those on the bus that would not obey it} */
    static Future<Set<NodeIdentity>> withIgnoring(GossipNode node, Set<NodeIdentity> late, Predicate<Member> counts) {
        return node.withState(access -> Stream.concat(
                        late.stream(),
                        NodeInternals.of(node).members().members().stream()
                                .filter(counts.and(BusOffers::ignoresRouting))
                                .map(Member::identity))
                .collect(Collectors.toSet()));
    }

    private static boolean ignoresRouting(Member member) {
        return member.announces(EventBusReservedKeys.nodeKey(member))
                && !member.announced(Capabilities.KEY).contains(EventBusReservedKeys.UNREADY_CAPABILITY);
    }

    /**
     * Unregisters the consumers of a withdrawn claim. It does nothing for a server.
     *
     * <p>The last consumers of an address in this member first wait until their messages cease, because other members may have no better
     * choice. Then the consumers leave the bus, work off their backlog, which an unregistration would discard, and send their last replies.
     */
    Future<Void> unregister(Claim claim) {
        Binding binding = bindings.get(claim);
        if (binding == null) {
            return Future.succeededFuture();
        }
        long endNanos = endNanos();
        BooleanSupplier isIdle = all(binding, Deliveries::idle);
        return loop.poll(() -> hasSuccessor(binding) || isIdle.getAsBoolean(), POLL_MILLIS, IDLE_MILLIS)
                .compose(idle -> {
                    binding.consumers.forEach(BusConsumer::detach);
                    return finish(binding, endNanos, BusConsumer::unregister, () -> remove(claim));
                });
    }

    /** It asks every consumer each time, because an answer can refer to the previous question. */
    private BooleanSupplier all(Binding binding, Function<Deliveries, BooleanSupplier> question) {
        List<BooleanSupplier> answers = binding.consumers.stream()
                .map(consumer -> Objects.requireNonNullElse(consumer.deliveries(), interceptors.at(binding.address)))
                .map(question)
                .toList();
        return () -> answers.stream().map(BooleanSupplier::getAsBoolean).reduce(true, Boolean::logicalAnd);
    }

    private boolean hasSuccessor(Binding ending) {
        return bindings.values().stream()
                .anyMatch(other -> other.claim.isActive() && other.address.equals(ending.address));
    }

    /** Waits for the work of a withdrawn claim, whose consumers stay registered and avoided until Vert.x has closed. */
    Future<Void> leaveToClose(Claim claim) {
        Binding binding = bindings.get(claim);
        return binding == null
                ? Future.succeededFuture()
                : finish(binding, endNanos(), consumer -> Future.succeededFuture(), () -> {});
    }

    private long endNanos() {
        return clock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(STOP_MILLIS);
    }

    private long millisUntil(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos - clock.getAsLong());
    }

    /** The steps go on after the limit has completed the result, because a blocked context can delay them. */
    private Future<Void> finish(
            Binding binding, long endNanos, Function<BusConsumer, Future<?>> afterBacklog, Runnable afterReplies) {
        List<Future<Void>> ended = binding.consumers.stream()
                .map(consumer -> awaitBacklog(consumer, endNanos)
                        .compose(empty ->
                                loop.call(() -> afterBacklog.apply(consumer).<Void>mapEmpty())))
                .toList();
        Future<Void> answered = Future.join(ended)
                .compose(done -> loop.poll(all(binding, Deliveries::answered), POLL_MILLIS, millisUntil(endNanos)))
                .andThen(done -> afterReplies.run());
        return loop.within(Math.max(0, millisUntil(endNanos)) + 2 * POLL_MILLIS, answered)
                .otherwiseEmpty();
    }

    /** It begins with a delay, because a sender's thread that has just chosen the consumer may not have passed its message on yet. */
    private Future<Void> awaitBacklog(BusConsumer consumer, long endNanos) {
        return Loops.repeat(turn -> loop.delay(POLL_MILLIS)
                .compose(due -> loop.call(consumer::hasBacklog))
                .map(hasBacklog -> hasBacklog && millisUntil(endNanos) > 0));
    }
}
