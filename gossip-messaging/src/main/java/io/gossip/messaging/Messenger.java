/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.DeliveryException.Reason;
import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.outgoing.OutgoingMessage;
import io.gossip.messaging.internal.outgoing.PendingReplies;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What an application says: to one, to all, with replies. Its methods may be called from any thread. */
final class Messenger {
    private static final Duration LONGEST_WAIT = Duration.ofDays(1);

    private final Endpoint endpoint;
    private final Sender sender;
    private final PendingReplies replies;
    private boolean closing;

    Messenger(Endpoint endpoint, Sender sender, PendingReplies replies) {
        this.endpoint = endpoint;
        this.sender = sender;
        this.replies = replies;
    }

    /** Takes no more messages; on the event loop. */
    void close() {
        closing = true;
    }

    /** Takes no more messages, and waits a while for what is unconfirmed. Returns how much is left. */
    Future<Integer> farewell() {
        return endpoint.loop.call(() -> {
            closing = true;
            Promise<Void> enough = Promise.promise();
            TimerHandle timer = VertxTimers.setTimer(
                    endpoint.vertx, endpoint.options.getCloseTimeout().toMillis(), () -> enough.tryComplete());
            sender.flushed().onComplete(done -> enough.tryComplete());
            return enough.future().map(nothing -> {
                timer.cancel();
                return sender.unconfirmed().values().stream()
                        .mapToInt(Integer::intValue)
                        .sum();
            });
        });
    }

    Future<Void> direct(String nodeId, Buffer payload) {
        Objects.requireNonNull(nodeId, "nodeId");
        Objects.requireNonNull(payload, "payload");
        return endpoint.loop.promised(sent -> {
            PeerId peer = talkative(nodeId);
            tell(post(peer, Set.of(peer), Frame.Kind.PLAIN, 0, payload), peer, sent);
        });
    }

    Future<Delivery> broadcast(Buffer payload) {
        Objects.requireNonNull(payload, "payload");
        return endpoint.loop.call(() -> post(null, endpoint.directory().talking(), Frame.Kind.PLAIN, 0, payload)
                .outcome()
                .map(message -> new Delivery(message.confirmed(), failures(message))));
    }

    private static Map<PeerId, DeliveryException> failures(OutgoingMessage message) {
        Map<PeerId, DeliveryException> failures = new HashMap<>();
        message.failed().forEach((peer, why) -> failures.put(peer, (DeliveryException) why));
        return failures;
    }

    Future<Replies> askAll(Buffer payload, Duration timeout) {
        check(payload, timeout);
        return endpoint.loop.call(() -> {
            Set<PeerId> asked = endpoint.directory().talking();
            return replies.await(post(null, asked, Frame.Kind.REQUEST, 0, payload), asked, timeout)
                    .map(received -> replies(asked, received));
        });
    }

    private static Replies replies(Collection<PeerId> asked, Map<PeerId, Buffer> received) {
        Set<PeerId> missing = new HashSet<>(asked);
        missing.removeAll(received.keySet());
        return new Replies(received, missing);
    }

    Future<Buffer> request(String nodeId, Buffer payload, Duration timeout) {
        Objects.requireNonNull(nodeId, "nodeId");
        check(payload, timeout);
        return endpoint.loop.call(() -> {
            PeerId peer = talkative(nodeId);
            OutgoingMessage request = post(peer, Set.of(peer), Frame.Kind.REQUEST, 0, payload);
            return replies.await(request, Set.of(peer), timeout).compose(received -> {
                Buffer reply = received.get(peer);
                return reply != null
                        ? Future.succeededFuture(reply)
                        : Future.failedFuture(noReply(request, peer, timeout));
            });
        });
    }

    private RuntimeException noReply(OutgoingMessage request, PeerId peer, Duration timeout) {
        RuntimeException notDelivered = request.failed().get(peer);
        return notDelivered != null
                ? notDelivered
                : new DeliveryException(
                        closing ? Reason.CLOSED : Reason.NO_REPLY,
                        peer + " did not reply within " + timeout.toMillis() + " ms");
    }

    /** Asks each live peer that the predicate holds for. */
    Future<Replies> ask(Predicate<PeerId> whom, Buffer payload, Duration timeout) {
        check(payload, timeout);
        return endpoint.loop.call(() -> {
            List<PeerId> asked =
                    endpoint.directory().talking().stream().filter(whom).toList();
            Map<PeerId, Buffer> received = new HashMap<>();
            List<Future<Map<PeerId, Buffer>>> each = asked.stream()
                    .map(peer -> replies.await(
                            post(peer, Set.of(peer), Frame.Kind.REQUEST, 0, payload), Set.of(peer), timeout))
                    .toList();
            each.forEach(one -> one.onSuccess(received::putAll));
            return Future.join(each).map(done -> replies(asked, received));
        });
    }

    private OutgoingMessage post(
            @Nullable PeerId target, Set<PeerId> receivers, Frame.Kind kind, long replyTo, Buffer payload) {
        if (closing) {
            throw new DeliveryException(Reason.CLOSED, "the node is closed");
        }
        int most = endpoint.limits().maxPayloadBytes();
        if (payload.length() > most) {
            throw new DeliveryException(
                    Reason.TOO_LARGE,
                    "the payload has " + payload.length() + " bytes, at most " + most
                            + " are allowed (maxPayloadBytes)");
        }
        return sender.send(target, receivers, kind, replyTo, payload);
    }

    private static void check(Buffer payload, Duration timeout) {
        Objects.requireNonNull(payload, "payload");
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(LONGEST_WAIT) > 0) {
            throw new IllegalArgumentException(
                    "timeout must be more than 0 and at most " + LONGEST_WAIT + ", was " + timeout);
        }
    }

    /** Answers a request of another member. */
    Future<Void> reply(Frame.Data request, Buffer payload) {
        Objects.requireNonNull(payload, "payload");
        return endpoint.loop.promised(sent -> {
            PeerId asker = request.source();
            if (!endpoint.directory().isLive(asker)) {
                throw new DeliveryException(Reason.NO_SUCH_PEER, asker + " is not live or takes no messages");
            }
            tell(post(asker, Set.of(asker), Frame.Kind.REPLY, request.sequence(), payload), asker, sent);
        });
    }

    private static void tell(OutgoingMessage message, PeerId receiver, Promise<Void> sent) {
        message.outcome().onSuccess(settled -> {
            RuntimeException failure = settled.failed().get(receiver);
            if (failure == null) {
                sent.complete();
            } else {
                sent.fail(failure);
            }
        });
    }

    private PeerId talkative(String nodeId) {
        PeerId peer = endpoint.directory().liveByNodeId(nodeId);
        if (peer == null || !endpoint.directory().talking().contains(peer)) {
            throw new DeliveryException(Reason.NO_SUCH_PEER, "no live member '" + nodeId + "' takes messages");
        }
        return peer;
    }
}
