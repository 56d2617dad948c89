/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.explorer.history.CacheCall;
import io.gossip.explorer.history.CacheCall.Method;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/** Writes entries with a short time to live into one kind of map, reads them before and after that time, and sometimes clears the map. */
final class CacheClients {
    static final String EVENTUAL = "cache";
    private static final String CONSISTENT = "consistent-cache";
    private static final int RECENT_KEYS = 6;

    private final Cluster cluster;
    private final History history;
    private final SplittableRandom random;
    private final boolean isConsistent;
    private final List<Long> ttls = new ArrayList<>();

    CacheClients(Cluster cluster, History history, SplittableRandom random, boolean isConsistent) {
        this.cluster = cluster;
        this.history = history;
        this.random = random;
        this.isConsistent = isConsistent;
    }

    void operate(Application application) {
        int choice = random.nextInt(60);
        if (choice < 15 || ttls.isEmpty()) {
            ttls.add(random.nextLong(500, 15_000));
            call(application, Method.PUT, ttls.size() - 1);
        } else {
            call(
                    application,
                    choice == 15 ? Method.CLEAR : Method.GET,
                    ttls.size() - 1 - random.nextInt(Math.min(ttls.size(), RECENT_KEYS)));
        }
    }

    private void call(Application application, Method method, int key) {
        long ttl = ttls.get(key);
        double invoked = cluster.now();
        int index = history.cacheCalls.size();
        Life life = application.life();
        history.cacheCalls.add(new CacheCall(method, life, isConsistent, key, ttl, invoked, History.NEVER, false));
        application
                .member()
                .call(vertx -> vertx.sharedData()
                        .<Integer, String>getAsyncMap(isConsistent ? CONSISTENT : EVENTUAL)
                        .compose(map -> switch (method) {
                            case PUT -> map.put(key, "cached", ttl).map(false);
                            case GET -> map.get(key).map(Objects::nonNull);
                            case CLEAR -> map.clear().map(false);
                        }))
                .onSuccess(isFound -> history.cacheCalls.set(
                        index, new CacheCall(method, life, isConsistent, key, ttl, invoked, cluster.now(), isFound)));
    }
}
