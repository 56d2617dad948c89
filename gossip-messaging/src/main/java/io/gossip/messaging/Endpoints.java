/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.internal.service.MessagingAdvertiser;
import io.gossip.messaging.internal.peers.MessagingAdvertisement;
import io.gossip.messaging.internal.vertx.Contexts;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The open endpoints of one member, and the only writer of its advertisement.
 *
 * <p>A member has one messaging address, but two endpoints overlap when a verticle is redeployed or has several instances. The latest
 * is the active one. Only it can change the advertisement, and when it closes, the latest of the others takes over.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class Endpoints {
    private final MessagingAdvertiser service;
    private final Deque<AbstractMessagingEndpoint> open = new ArrayDeque<>();
    private volatile @Nullable String advertisement;

    private Endpoints(MessagingAdvertiser service) {
        this.service = service;
    }

    static Endpoints of(Vertx vertx, String addressPrefix) {
        MessagingAdvertiser service = MessagingAdvertiser.of(vertx, addressPrefix);
        return PerVertx.get(
                vertx, Endpoints.class.getName() + "/" + addressPrefix, Endpoints.class, () -> new Endpoints(service));
    }

    /** Makes an endpoint the active one, and returns whether it replaces another. */
    synchronized boolean add(AbstractMessagingEndpoint endpoint) {
        open.removeIf(other -> !other.member.equals(endpoint.member)); // their gossip verticle has been replaced
        open.addLast(endpoint);
        return open.size() > 1;
    }

    /** Advertises an endpoint if it is the active one. */
    Future<Void> advertise(AbstractMessagingEndpoint endpoint, MessagingAdvertisement wanted) {
        synchronized (this) {
            if (!endpoint.equals(open.peekLast())) {
                return Future.succeededFuture();
            }
            advertisement = wanted.toText();
        }
        return write();
    }

    /** Forgets an endpoint, and withdraws the advertisement if it was the active one. */
    Future<Void> remove(AbstractMessagingEndpoint endpoint) {
        synchronized (this) {
            boolean wasActive = endpoint.equals(open.peekLast());
            open.remove(endpoint);
            AbstractMessagingEndpoint survivor = open.peekLast();
            if (survivor != null) {
                Contexts.offer(survivor.loop.context(), () -> survivor.otherClosed(wasActive));
            }
            if (!wasActive) {
                return Future.succeededFuture();
            }
            advertisement = null;
        }
        return write();
    }

    /** Writes from different event loops can overtake each other, so one that has become outdated is followed by another. */
    private Future<Void> write() {
        String written = advertisement;
        return service.serveMessages(written)
                .compose(done -> Objects.equals(written, advertisement) ? Future.succeededFuture() : write());
    }
}
