/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.OfferStatus;
import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands with which an operator drains and resumes services. They change the {@link DrainedNames}, and wait for the other members.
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
        final boolean isDrain;
        boolean isReversed;

        Command(GossipNode node, @Nullable String name, boolean isDrain) {
            this.node = node;
            this.name = Objects.requireNonNullElse(name, DrainedNames.ALL);
            this.isDrain = isDrain;
        }

        boolean covers(String service) {
            return name.equals(DrainedNames.ALL) || service.equals(DrainedNames.ALL) || name.equals(service);
        }

        String subject() {
            return name.equals(DrainedNames.ALL) ? "all its offers" : "service '" + name + "'";
        }
    }

    private final LastingContext loop;
    private final DrainedNames drainedNames;
    private final Claims claims;
    private final Publisher publisher;
    private final Withdrawals withdrawals;
    private final List<Command> pending = new ArrayList<>();

    Drains(
            LastingContext loop,
            DrainedNames drainedNames,
            Claims claims,
            Publisher publisher,
            Withdrawals withdrawals) {
        this.loop = loop;
        this.drainedNames = drainedNames;
        this.claims = claims;
        this.publisher = publisher;
        this.withdrawals = withdrawals;
    }

    /** Drains at once. The confirmations follow {@code awaitJoin}, whose result has the members that could not be asked. */
    Future<Result> drain(GossipNode node, @Nullable String name, Supplier<Future<Set<NodeIdentity>>> awaitJoin) {
        Command command = new Command(node, name, true);
        Set<String> names = drainedNames.at(node);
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
        Set<String> names = drainedNames.at(node);
        requireOffer(command);
        requireRoom(command);
        if (name != null && names.contains(DrainedNames.ALL)) {
            throw new Offers.ConflictException("Cannot resume " + command.subject()
                    + ", because the whole member is drained. Resume it without a name");
        }
        // The server may have been restarted, and a pass from before that proves nothing.
        covered(command).stream()
                .filter(claim -> claim.isActive() && drainedNames.covers(node, claim.offer.name()))
                .forEach(claim -> claim.checks.restart());
        if (names.removeIf(command::covers)) {
            LOG.log(Level.INFO, "This member resumes " + command.subject());
        }
        begin(command);
        covered(command).forEach(claim -> publisher.publish(claim, node));
        return awaitChecks(command, LISTING_MILLIS)
                .compose(checked -> finish(command, Future.succeededFuture(Set.of())));
    }

    private void requireOffer(Command command) {
        if (!command.name.equals(DrainedNames.ALL)
                && covered(command).isEmpty()
                && !drainedNames.at(command.node).contains(command.name)) {
            throw new Offers.ConflictException("This member has no offer of " + command.subject()
                    + ". Check the name and the member; a registered service is not an offer, and cannot be drained");
        }
    }

    private void requireRoom(Command command) {
        if (pending.stream().filter(other -> other.isDrain == command.isDrain).count() >= MAX_PENDING) {
            String verb = command.isDrain ? "drain" : "resume";
            throw new Offers.ConflictException("Cannot " + verb + " " + command.subject() + ", because " + MAX_PENDING
                    + " other " + verb + "s are waiting, which is the limit. Try again when they have ended");
        }
    }

    private List<Claim> covered(Command command) {
        return claims.shown(command.node)
                .filter(claim -> command.covers(claim.offer.name()))
                .toList();
    }

    private void begin(Command command) {
        for (Command earlier : pending) {
            earlier.isReversed |= earlier.isDrain != command.isDrain
                    && earlier.node.equals(command.node)
                    && earlier.covers(command.name);
        }
        pending.add(command);
    }

    private Future<Void> awaitChecks(Command command, long leftMillis) {
        return loop.poll(
                () -> command.isReversed
                        || covered(command).stream().allMatch(claim -> !claim.isActive() || claim.isHealthy()),
                POLL_MILLIS,
                leftMillis);
    }

    /** Writes the keys, and waits for the other members. A drain also waits for the requests that confirmations have overtaken. */
    private Future<Result> finish(Command command, Future<Set<NodeIdentity>> joined) {
        GossipNode node = command.node;
        List<Future<Void>> writes = covered(command).stream()
                .map(claim -> publisher.publish(claim, node))
                .toList();
        String prefix = OfferKey.PREFIX + (command.name.equals(DrainedNames.ALL) ? "" : command.name + "/");
        return joined.compose(unheard -> withdrawals
                        .confirmed(OfferWriter.confirmAll(node, prefix, Withdrawals.CONFIRMATION))
                        .map(late ->
                                Stream.concat(unheard.stream(), late.stream()).collect(Collectors.toSet())))
                .compose(late -> drainsConsumer(command)
                        ? withdrawals.confirmed(BusOffers.withIgnoring(node, late, Member::isLiveOrPaused))
                        : Future.succeededFuture(late))
                .eventually(() -> command.isDrain ? withdrawals.linger() : Future.succeededFuture())
                .andThen(done -> pending.remove(command))
                .compose(late -> writes.stream()
                        .filter(Future::failed) // the others are in effect, even if they still wait for a store
                        .findFirst()
                        .orElse(Future.succeededFuture())
                        .map(written -> result(command, late)));
    }

    private boolean drainsConsumer(Command command) {
        return command.isDrain && covered(command).stream().anyMatch(claim -> claim.offer.bus());
    }

    private Result result(Command command, Set<NodeIdentity> late) {
        if (command.isReversed) {
            throw new Offers.ConflictException("A later " + (command.isDrain ? "resume" : "drain")
                    + " has reversed this command. Run 'gossip services --all' for the current states");
        }
        List<OfferStatus> offers = covered(command).stream()
                .flatMap(claim -> claims.entry(command.node, claim.offer).stream())
                .distinct()
                .map(entry -> entry.status(command.node.self()))
                .toList();
        return new Result(offers, late);
    }
}
