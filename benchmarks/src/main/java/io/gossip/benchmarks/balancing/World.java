/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.balancing;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A caller and numbered providers, in virtual time or as real processes. All methods block. */
interface World {
    long POLL_MILLIS = 500;
    long LISTING_MILLIS = 180_000;

    /** How long after the load a request may still end, unless its timeout is longer. */
    long GRACE_MILLIS = 10_000;

    long millis();

    void sleep(long millis);

    /** Executes a command of the {@link Caller}. */
    JsonObject call(String command, JsonObject arguments);

    /** Starts a provider, and waits until the caller lists it. */
    void start(int provider);

    void stop(int provider);

    void kill(int provider);

    void powerOff(int provider);

    void pause(int provider, long millis);

    /** Makes each turn of the caller's event loop take 150 ms, for 15 s. Virtual time cannot show that. */
    void slowDownCaller();

    /** {@return the time between the stop of a provider and the start of its successor} */
    long downtimeMillis();

    /** Runs the load of a row for all contestants at once, with its fault. */
    default Map<Contestant, Outcome> run(Row row, List<Contestant> contestants, int seconds, long seed) {
        JsonArray names =
                new JsonArray(contestants.stream().map(Contestant::name).toList());
        call("begin", JsonObject.of("row", row.name, "contestants", names, "seconds", seconds, "seed", seed));
        long end = millis() + seconds * 1_000L + Math.max(GRACE_MILLIS, row.timeoutMillis + 1_000);
        sleep(Row.FAULT_MILLIS);
        row.fault.accept(this);
        while (millis() < end && !call("is-done", new JsonObject()).getBoolean("result")) {
            sleep(POLL_MILLIS);
        }
        JsonObject results = call("finish", new JsonObject());
        Map<Contestant, Outcome> outcomes = new EnumMap<>(Contestant.class);
        contestants.forEach(each -> outcomes.put(each, Outcome.fromJson(results.getJsonObject(each.name()))));
        return outcomes;
    }

    default void awaitListed(String host) {
        long end = millis() + LISTING_MILLIS;
        while (!call("lists", JsonObject.of("address", host + ":" + Provider.PORT))
                .getBoolean("result")) {
            if (millis() > end) {
                throw new IllegalStateException("The caller does not list the provider at " + host);
            }
            sleep(100);
        }
    }

    static Future<String> join(Vertx vertx, String address, String seed) {
        GossipNodeOptions node =
                GossipNodeOptions.ofProcess().setListenAddress(address).addSeedNode(seed);
        return vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node)));
    }
}
