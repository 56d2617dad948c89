/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.DeliveryException.Reason;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.outgoing.PendingRequestTable;
import io.gossip.messaging.internal.outgoing.SingleMessageDeliveryState;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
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

/**
 * The send operations of {@link MessageNode}: direct messages, broadcasts, requests and replies. Each validates its
 * arguments, switches to the event loop and turns the outcome into a future. They may be called from any thread.
 */
final class MessageNodeSendOperations {
    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private final AbstractMessagingEndpoint endpoint;
    private final RetransmittingMessageSender sender;
    private final PendingRequestTable replies;
    private boolean closing;

    MessageNodeSendOperations(
            AbstractMessagingEndpoint endpoint, RetransmittingMessageSender sender, PendingRequestTable replies) {
        this.endpoint = endpoint;
        this.sender = sender;
        this.replies = replies;
    }

    /** Rejects all further sends. Must be called on the event loop. */
    void close() {
        closing = true;
    }

    /** Rejects further sends and waits up to the close timeout for acknowledgements. Returns how many are missing. */
    Future<Integer> drain() {
        return endpoint.loop.direct().call(() -> {
            closing = true;
            Promise<Void> finished = Promise.promise();
            TimerHandle timer = TimerHandleFactory.setTimer(
                    endpoint.vertx, endpoint.options.getCloseTimeout().toMillis(), () -> finished.tryComplete());
            sender.flushed().onComplete(done -> finished.tryComplete());
            return finished.future().map(nothing -> {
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
        return endpoint.loop.callWithPromise(sent -> {
            PeerId peer = requireReceiver(nodeId);
            completeOnOutcome(enqueue(peer, Set.of(peer), Frame.Kind.PLAIN, 0, payload), peer, sent);
        });
    }

    Future<Delivery> broadcast(Buffer payload) {
        Objects.requireNonNull(payload, "payload");
        return endpoint.loop.call(() -> enqueue(null, endpoint.directory().receivers(), Frame.Kind.PLAIN, 0, payload)
                .outcome()
                .map(message -> new Delivery(message.confirmed(), failures(message))));
    }

    private static Map<PeerId, DeliveryException> failures(SingleMessageDeliveryState message) {
        Map<PeerId, DeliveryException> failures = new HashMap<>();
        message.failed().forEach((peer, cause) -> failures.put(peer, (DeliveryException) cause));
        return failures;
    }

    Future<Replies> requestAll(Buffer payload, Duration timeout) {
        check(payload, timeout);
        return endpoint.loop.call(() -> {
            Set<PeerId> asked = endpoint.directory().receivers();
            return replies.await(enqueue(null, asked, Frame.Kind.REQUEST, 0, payload), asked, timeout)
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
            PeerId peer = requireReceiver(nodeId);
            SingleMessageDeliveryState request = enqueue(peer, Set.of(peer), Frame.Kind.REQUEST, 0, payload);
            return replies.await(request, Set.of(peer), timeout).compose(received -> {
                Buffer reply = received.get(peer);
                return reply != null
                        ? Future.succeededFuture(reply)
                        : Future.failedFuture(noReply(request, peer, timeout));
            });
        });
    }

    private RuntimeException noReply(SingleMessageDeliveryState request, PeerId peer, Duration timeout) {
        RuntimeException notDelivered = request.failed().get(peer);
        return notDelivered != null
                ? notDelivered
                : closing
                        ? new DeliveryException(
                                Reason.CLOSED,
                                "The node was closed before " + peer + " replied. The request may have been delivered."
                                        + " Wait for replies before close().")
                        : new DeliveryException(
                                Reason.NO_REPLY,
                                peer + " did not reply within " + timeout.toMillis()
                                        + " ms. Check that it replies to requests and that its messaging port is reachable,"
                                        + " or raise the timeout. The logger io.gossip.messaging reports failed"
                                        + " connections at level DEBUG.");
    }

    /** Sends a request to each live peer that matches the filter. */
    Future<Replies> ask(Predicate<PeerId> filter, Buffer payload, Duration timeout) {
        check(payload, timeout);
        return endpoint.loop.call(() -> {
            List<PeerId> asked =
                    endpoint.directory().receivers().stream().filter(filter).toList();
            Map<PeerId, Buffer> received = new HashMap<>();
            List<Future<Map<PeerId, Buffer>>> each = asked.stream()
                    .map(peer -> replies.await(
                            enqueue(peer, Set.of(peer), Frame.Kind.REQUEST, 0, payload), Set.of(peer), timeout))
                    .toList();
            each.forEach(one -> one.onSuccess(received::putAll));
            return Future.join(each).map(done -> replies(asked, received));
        });
    }

    private SingleMessageDeliveryState enqueue(
            @Nullable PeerId target, Set<PeerId> receivers, Frame.Kind kind, long replyTo, Buffer payload) {
        if (closing) {
            throw new DeliveryException(
                    Reason.CLOSED,
                    "Cannot send, because this MessageNode is closed. Send before close(), or start a new node.");
        }
        int limit = endpoint.limits().maxPayloadBytes();
        if (payload.length() > limit) {
            throw new DeliveryException(
                    Reason.TOO_LARGE,
                    "The payload has " + payload.length() + " bytes, at most " + limit
                            + " are allowed. Split it, or raise maxPayloadBytes here, on the receivers and on all proxies.");
        }
        return sender.send(target, receivers, kind, replyTo, payload);
    }

    private static void check(Buffer payload, Duration timeout) {
        Objects.requireNonNull(payload, "payload");
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("timeout must be more than 0 and at most 1 day, was " + timeout);
        }
    }

    /** Replies to a request from another member. */
    Future<Void> reply(Frame.Data request, Buffer payload) {
        Objects.requireNonNull(payload, "payload");
        return endpoint.loop.callWithPromise(sent -> {
            PeerId requester = request.source();
            if (!endpoint.directory().isLive(requester)) {
                throw new DeliveryException(
                        Reason.NO_SUCH_PEER,
                        "Cannot reply to " + requester + ": it is no longer a live member that accepts messages."
                                + " Discard the reply; the requester has to ask again.");
            }
            completeOnOutcome(
                    enqueue(requester, Set.of(requester), Frame.Kind.REPLY, request.sequence(), payload),
                    requester,
                    sent);
        });
    }

    private static void completeOnOutcome(SingleMessageDeliveryState message, PeerId receiver, Promise<Void> sent) {
        message.outcome().onSuccess(settled -> {
            RuntimeException failure = settled.failed().get(receiver);
            if (failure == null) {
                sent.complete();
            } else {
                sent.fail(failure);
            }
        });
    }

    private PeerId requireReceiver(String nodeId) {
        PeerId peer = endpoint.directory().liveByNodeId(nodeId);
        if (peer == null || !endpoint.directory().receivers().contains(peer)) {
            throw new DeliveryException(
                    Reason.NO_SUCH_PEER,
                    "Cannot send to '" + nodeId + "': no other live member with that node id accepts messages."
                            + " Check the node id and that the member runs a MessageNode, or wait until it appears in"
                            + " peers().");
        }
        return peer;
    }

    <T> Future<T> relay(Future<T> result) {
        return endpoint.loop.relay(result);
    }
}
