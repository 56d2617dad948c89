/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import org.jspecify.annotations.Nullable;

/** A request that reports its reply. A reply that throws does not count, because the handler may still send another. */
final class WatchedRequest<T> implements Message<T> {
    private final Message<T> request;
    private final Runnable onReply;

    WatchedRequest(Message<T> request, Runnable onReply) {
        this.request = request;
        this.onReply = onReply;
    }

    @Override
    public String address() {
        return request.address();
    }

    @Override
    public MultiMap headers() {
        return request.headers();
    }

    @Override
    public T body() {
        return request.body();
    }

    @Override
    public @Nullable String replyAddress() {
        return request.replyAddress();
    }

    @Override
    public boolean isSend() {
        return request.isSend();
    }

    @Override
    public void reply(@Nullable Object message, DeliveryOptions options) {
        request.reply(message, options);
        onReply.run();
    }

    @Override
    public <R> Future<Message<R>> replyAndRequest(@Nullable Object message, DeliveryOptions options) {
        Future<Message<R>> next = request.replyAndRequest(message, options);
        onReply.run();
        return next;
    }
}
