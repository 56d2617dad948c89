/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Subscription;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Sends, publishes and requests on plain event bus addresses, whose consumers come and go. */
final class BusClients {
    private static final int ADDRESSES = 2;
    private static final int MAX_CONSUMERS = 3;
    private static final long REQUEST_MILLIS = 5_000;

    private record Registration(Subscription subscription, MessageConsumer<Integer> consumer) {}

    private final Cluster cluster;
    private final History history;
    private final SplittableRandom random;
    private final Map<Life, List<Registration>> registrations = new HashMap<>();

    BusClients(Cluster cluster, History history, SplittableRandom random) {
        this.cluster = cluster;
        this.history = history;
        this.random = random;
    }

    /** Sends a message, or changes a consumer and lets the other member send as soon as that has completed. */
    void operate(Application application, Application other) {
        List<Registration> own = registrations.computeIfAbsent(application.life(), life -> new ArrayList<>());
        String address = "news-" + random.nextInt(ADDRESSES);
        if (random.nextInt(own.isEmpty() ? 2 : 6) > 0) {
            send(application, address);
        } else if (random.nextInt(MAX_CONSUMERS) >= own.size()) {
            application
                    .member()
                    .call(vertx -> register(vertx, new Subscription(application.life(), address)))
                    .onSuccess(registration -> {
                        own.add(registration);
                        send(other, address);
                    });
        } else {
            Registration oldest = own.remove(0);
            oldest.subscription().cancelled = cluster.now();
            application.member().call(vertx -> oldest.consumer().unregister()).onSuccess(done -> {
                oldest.subscription().unregistered = cluster.now();
                send(other, oldest.subscription().address);
            });
        }
    }

    private Future<Registration> register(Vertx vertx, Subscription subscription) {
        history.subscriptions.add(subscription);
        MessageConsumer<Integer> consumer = vertx.eventBus().consumer(subscription.address, message -> {
            history.messages.get(message.body()).receivers.add(subscription);
            subscription.arrivals.add(new Subscription.Arrival(message.body(), cluster.now()));
            message.reply(message.body());
        });
        return consumer.completion().map(done -> {
            subscription.registered = cluster.now();
            return new Registration(subscription, consumer);
        });
    }

    private void send(Application application, String address) {
        if (!application.isServing()) {
            return;
        }
        BusMessage.Mode[] modes = BusMessage.Mode.values();
        send(application, address, modes[random.nextInt(modes.length)]);
    }

    /** Lets every member send a request to each entry of its routes, which the bus uses in turn. A stale entry then loses one. */
    void audit() {
        for (int index = 0; index < ADDRESSES; index++) {
            String address = "news-" + index;
            long consumers = history.subscriptions.stream()
                    .filter(consumer -> consumer.address.equals(address))
                    .filter(consumer -> Math.min(consumer.cancelled, consumer.life.ended) == History.NEVER)
                    .count();
            for (int turn = 0; consumers > 0 && turn < consumers + MAX_CONSUMERS; turn++) {
                cluster.serving().forEach(application -> send(application, address, BusMessage.Mode.REQUEST));
            }
        }
    }

    private void send(Application application, String address, BusMessage.Mode mode) {
        BusMessage message = new BusMessage(mode, application.life(), address, cluster.now());
        List<String> listed = application.member().reachable();
        history.lives.stream()
                .filter(life -> life.hasCrashed() && !listed.contains(life.vertxId))
                .forEach(message.knownCrashes::add);
        message.isRouteQueued = ((Map<?, ?>) Fields.get(application.member().manager(), "listeners", "queuedUpdates"))
                .containsKey(address);
        int number = history.messages.size();
        history.messages.add(message);
        application
                .member()
                .call(vertx -> Future.<Object>succeededFuture(
                        switch (message.mode) {
                            case SEND -> vertx.eventBus().send(address, number);
                            case PUBLISH -> vertx.eventBus().publish(address, number);
                            case REQUEST ->
                                vertx.eventBus()
                                        .<Integer>request(
                                                address, number, new DeliveryOptions().setSendTimeout(REQUEST_MILLIS))
                                        .onSuccess(reply -> message.isAnswered = reply.body() == number);
                        }));
    }
}
