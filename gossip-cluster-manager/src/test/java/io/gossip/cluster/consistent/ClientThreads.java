/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.cluster.sessions.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Threads that each repeat a request at one member, from when it is ready until it or the load is stopped. */
final class ClientThreads {
    private final List<CompletableFuture<Void>> clients = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;

    void start(MemberHandle member, Runnable request) {
        Runnable client = () -> {
            while (!stopped && !member.isStopped() && !member.hasEnded()) {
                if (member.isReady()) {
                    request.run();
                } else {
                    Timing.pass(Duration.ofMillis(50));
                }
            }
        };
        clients.add(CompletableFuture.runAsync(client, task -> {
            Thread thread = new Thread(task, "client-" + member);
            thread.setDaemon(true);
            thread.start();
        }));
    }

    boolean isStopped() {
        return stopped;
    }

    /** Waits for the requests in flight, and fails if a client has failed. */
    void stop() {
        stopped = true;
        clients.forEach(client -> Await.result("a client ends", client));
    }
}
