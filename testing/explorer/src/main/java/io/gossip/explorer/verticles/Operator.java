/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.explorer.history.BusCall;
import io.gossip.explorer.history.Drain;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.ServiceCall;
import io.vertx.core.Future;
import java.util.List;

/** Drains one service of a process or all, and resumes them. Some drains last until its next turn, or until the end of the run. */
final class Operator {
    private static final List<String> NAMES = List.of("", ServiceCall.SERVICE, ServiceCall.SERVICE, Lease.SERVICE);
    private static final long RETRY_MILLIS = 500;

    private final Site site;

    Operator(Site site) {
        this.site = site;
    }

    /** Ends the open drain, or else begins one. */
    Future<?> act() {
        List<Drain> drains = site.life.drains;
        return drains.isEmpty() || drains.get(drains.size() - 1).resumed != History.NEVER
                ? drain()
                : resume(drains.get(drains.size() - 1));
    }

    /** The command is refused if the member has no such offer. */
    private Future<?> drain() {
        boolean isOfBus = site.vertx().isClustered() && site.random.nextInt(3) == 0;
        Drain drain = new Drain(isOfBus ? BusCall.SERVICE : NAMES.get(site.random.nextInt(NAMES.size())), site.now());
        site.life.drains.add(drain);
        return site.discovery()
                .offers()
                .drain(drain.name.isEmpty() ? null : drain.name)
                .andThen(done -> {
                    if (done.succeeded()) {
                        drain.completed = site.now();
                    }
                    if (done.failed() || site.random.nextInt(6) != 0) {
                        resumeAfter(site.random.nextLong(1, 10_000), drain);
                    }
                })
                .otherwiseEmpty();
    }

    private void resumeAfter(long millis, Drain drain) {
        site.later(millis, () -> {
            if (drain.resumed == History.NEVER && !site.change(() -> resume(drain))) {
                resumeAfter(RETRY_MILLIS, drain);
            }
        });
    }

    /** Does not wait for the command, which waits long for an unhealthy server. */
    private Future<?> resume(Drain drain) {
        drain.resumed = site.now();
        site.discovery().offers().resume(null);
        return Future.succeededFuture();
    }
}
