/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.OfferStatus;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The services that an operator has taken out of use at each node. A drain is a set of names, apart from the claims and their health,
 * so it survives renewals, expiry and redeployment. It is not persisted, because a process must not start drained.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
public final class Drains {
    /** How long a resume waits for checks to pass. */
    private static final long LISTING_MILLIS = 30_000;

    private static final Logger LOG = VertxAwareLoggerFactory.of(Drains.class);
    private static final long POLL_MILLIS = 50;
    private static final int MAX_NAMES = 1_024;

    /** Drains and resumes each have this limit, so that waiting resumes cannot fail the drain of a stopping process. */
    private static final int MAX_PENDING = 256;

    /** Stands for all services, also later ones. No offer can have this name. */
    private static final String ALL = "*";

    /**
     * The outcome of a command, which is in effect in any case.
     *
     * @param offers the member's own offers that the command covers
     * @param unconfirmed the members that did not confirm the change in time, or that ignore the drain of an event bus service
     */
    public record Result(List<OfferStatus> offers, Set<NodeIdentity> unconfirmed) {}

    private static final class Command {
        final GossipNode node;
        final String name;
        final boolean drains;
        boolean isReversed;

        Command(GossipNode node, @Nullable String name, boolean drains) {
            this.node = node;
            this.name = Objects.requireNonNullElse(name, ALL);
            this.drains = drains;
        }

        boolean covers(String service) {
            return name.equals(ALL) || service.equals(ALL) || name.equals(service);
        }

        String subject() {
            return name.equals(ALL) ? "all its offers" : "service '" + name + "'";
        }
    }

    private final OfferTable table;
    private final Map<GossipNode, Set<String>> byNode = new WeakHashMap<>();

    /** A member's offers return on its next node, such as after a reload, and so does their drain. */
    private final Map<Offers, Set<String>> suspended = new WeakHashMap<>();

    private final List<Command> pending = new ArrayList<>();

    Drains(OfferTable table) {
        this.table = table;
    }

    boolean isDrained(GossipNode node, String name) {
        Set<String> names = byNode.getOrDefault(node, Set.of());
        return names.contains(ALL) || names.contains(name);
    }

    void detach(Offers member, GossipNode node) {
        suspended.put(member, names(node));
    }

    void attach(Offers member, GossipNode node) {
        Set<String> former = suspended.remove(member);
        if (former != null) {
            byNode.putIfAbsent(node, former);
        }
    }

    /** Drains at once. The confirmations follow {@code awaitJoin}, whose result has the members that could not be asked. */
    Future<Result> drain(GossipNode node, @Nullable String name, Supplier<Future<Set<NodeIdentity>>> awaitJoin) {
        Command command = new Command(node, name, true);
        Set<String> names = names(node);
        requireOffer(command);
        requireRoom(command);
        if (name != null && names.size() >= MAX_NAMES && !names.contains(name)) {
            throw new Offers.ConflictException("This member has drained " + MAX_NAMES
                    + " services, which is the limit. Resume those that have ended, or drain the whole member");
        }
        if (names.add(command.name)) {
            LOG.log(Level.INFO, "This member drains " + command.subject());
        }
        begin(command);
        return finish(command, awaitJoin.get());
    }

    Future<Result> resume(GossipNode node, @Nullable String name) {
        Command command = new Command(node, name, false);
        Set<String> names = names(node);
        requireOffer(command);
        requireRoom(command);
        if (name != null && names.contains(ALL)) {
            throw new Offers.ConflictException("Cannot resume " + command.subject()
                    + ", because the whole member is drained. Resume it without a name");
        }
        // The server may have been restarted, and a pass from before that proves nothing.
        claims(command).stream()
                .filter(claim -> claim.isActive() && isDrained(node, claim.offer.name()))
                .forEach(claim -> claim.checks.restart());
        if (names.removeIf(command::covers)) {
            LOG.log(Level.INFO, "This member resumes " + command.subject());
        }
        begin(command);
        claims(command).forEach(claim -> table.publish(claim, node));
        return awaitChecks(command, LISTING_MILLIS)
                .compose(checked -> finish(command, Future.succeededFuture(Set.of())));
    }

    private Set<String> names(GossipNode node) {
        return byNode.computeIfAbsent(node, first -> new HashSet<>());
    }

    private void requireOffer(Command command) {
        if (!command.name.equals(ALL)
                && claims(command).isEmpty()
                && !names(command.node).contains(command.name)) {
            throw new Offers.ConflictException("This member has no offer of " + command.subject()
                    + ". Check the name and the member; a registered service is not an offer, and cannot be drained");
        }
    }

    private void requireRoom(Command command) {
        if (pending.stream().filter(other -> other.drains == command.drains).count() >= MAX_PENDING) {
            String verb = command.drains ? "drain" : "resume";
            throw new Offers.ConflictException("Cannot " + verb + " " + command.subject() + ", because " + MAX_PENDING
                    + " other " + verb + "s are waiting, which is the limit. Try again when they have ended");
        }
    }

    private List<Claim> claims(Command command) {
        return table.shown(command.node)
                .filter(claim -> command.covers(claim.offer.name()))
                .toList();
    }

    private void begin(Command command) {
        for (Command earlier : pending) {
            earlier.isReversed |= earlier.drains != command.drains
                    && earlier.node.equals(command.node)
                    && earlier.covers(command.name);
        }
        pending.add(command);
    }

    private Future<Void> awaitChecks(Command command, long leftMillis) {
        boolean isDone = leftMillis <= 0
                || command.isReversed
                || claims(command).stream().allMatch(claim -> !claim.isActive() || claim.isHealthy());
        return isDone
                ? Future.succeededFuture()
                : table.loop.delay(POLL_MILLIS).compose(due -> awaitChecks(command, leftMillis - POLL_MILLIS));
    }

    /** Writes the keys, and waits for the other members. A drain also waits for the requests that confirmations have overtaken. */
    private Future<Result> finish(Command command, Future<Set<NodeIdentity>> joined) {
        GossipNode node = command.node;
        List<Future<Void>> writes = claims(command).stream()
                .map(claim -> table.publish(claim, node))
                .toList();
        String prefix = OfferKey.PREFIX + (command.name.equals(ALL) ? "" : command.name + "/");
        return joined.compose(unheard -> table.confirmed(OfferWriter.confirmAll(node, prefix, OfferTable.CONFIRMATION))
                        .map(late ->
                                Stream.concat(unheard.stream(), late.stream()).collect(Collectors.toSet())))
                .compose(late -> drainsConsumer(command)
                        ? table.confirmed(BusOffers.withIgnoring(node, late, Member::isLiveOrPaused))
                        : Future.succeededFuture(late))
                .eventually(() -> command.drains ? table.linger() : Future.succeededFuture())
                .andThen(done -> pending.remove(command))
                .compose(late -> writes.stream()
                        .filter(Future::failed) // the others are in effect, even if they still wait for a store
                        .findFirst()
                        .orElse(Future.succeededFuture())
                        .map(written -> result(command, late)));
    }

    private boolean drainsConsumer(Command command) {
        return command.drains && claims(command).stream().anyMatch(claim -> claim.offer.bus());
    }

    private Result result(Command command, Set<NodeIdentity> late) {
        if (command.isReversed) {
            throw new Offers.ConflictException("A later " + (command.drains ? "resume" : "drain")
                    + " has reversed this command. Run 'gossip services --all' for the current states");
        }
        List<OfferStatus> offers = claims(command).stream()
                .flatMap(claim -> table.entry(command.node, claim.offer).stream())
                .distinct()
                .map(entry -> entry.status(command.node.self()))
                .toList();
        return new Result(offers, late);
    }
}
