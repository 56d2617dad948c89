/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.process;

import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * One member that counts, reads, races for keys and locks several times a second, and writes each result on a line: what it was, when by the
 * clock that all processes of a machine share, and what came of it. It ends with the process that reads them.
 */
public final class GroupProcess {
    private static final long RACE_NANOS = 200_000_000;

    private final Vertx vertx;
    private final ConsistentData data;

    private GroupProcess(Vertx vertx, ConsistentData data) {
        this.vertx = vertx;
        this.data = data;
    }

    /**
     * Runs a member.
     *
     * @param args its node id, where it listens, how many members are expected, and its seed nodes
     * @throws IOException if the process that started it cannot be followed
     */
    public static void main(String[] args) throws IOException {
        Vertx vertx = Vertx.vertx();
        GossipNodeOptions options = new GossipNodeOptions()
                .setNodeId(args[0])
                .setListenAddress(args[1])
                .setSeedNodes(List.of(args).subList(3, args.length))
                .setGossipIntervalMillis(200)
                .setInitialIntervalMillis(400)
                .setExpectedMembers(Integer.parseInt(args[2]));
        ConsistentData data =
                GossipNode.start(vertx, options).compose(ConsistentData::join).await();
        GroupProcess member = new GroupProcess(vertx, data);
        Counter counter = data.counter("counter");
        member.repeat(() -> {
            say("try", System.nanoTime(), 1);
            return counter.incrementAndGet().onSuccess(count -> say("count", System.nanoTime(), count));
        });
        member.repeat(() -> data.status()
                .onSuccess(status ->
                        say("voters", 0, status.trouble() == null ? String.join(",", status.voters()) : "-")));
        member.repeat(() -> {
            long begin = System.nanoTime();
            return counter.get().onSuccess(count -> say("read", begin, count));
        });
        AsyncMap<Long, String> map = data.map("winners");
        member.repeat(() -> {
            long key = System.nanoTime() / RACE_NANOS;
            return map.putIfAbsent(key, args[0])
                    .onSuccess(winner -> say("won", key, winner == null ? args[0] : winner));
        });
        member.repeat(member::lock);
        while (System.in.read() >= 0) {
            // whoever started it is there
        }
        Runtime.getRuntime().halt(1);
    }

    private Future<?> lock() {
        return data.lock("lock", Duration.ofSeconds(2)).compose(this::hold);
    }

    private Future<?> hold(GossipLock lock) {
        say("lock", System.nanoTime(), lock.token());
        return vertx.timer(ThreadLocalRandom.current().nextLong(1, 100)).onSuccess(due -> {
            say("free", System.nanoTime(), lock.token());
            lock.release();
        });
    }

    private void repeat(Supplier<Future<?>> task) {
        task.get()
                .onComplete(
                        done -> vertx.setTimer(ThreadLocalRandom.current().nextLong(20, 200), timer -> repeat(task)));
    }

    private static void say(String what, long when, Object result) {
        System.out.println(what + " " + when + " " + result);
    }
}
