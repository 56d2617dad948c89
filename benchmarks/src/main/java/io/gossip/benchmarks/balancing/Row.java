/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.balancing;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** One row of the table: how the providers respond, what the caller sends, and what happens meanwhile. */
final class Row {
    /** Faults begin this long after the load, and hit provider 0. */
    static final int FAULT_MILLIS = 3_000;

    /**
     * A request as its provider sees it.
     *
     * @param at the milliseconds since the load began
     * @param age the milliseconds since this provider's first request
     * @param dice a random number from 0 to 99, which is the same for all contestants
     */
    record Request(int provider, long at, long age, int dice) {
        boolean isHit() {
            return provider == 0 && at >= FAULT_MILLIS;
        }
    }

    /** A status after a delay, which varies by 25 % either way. */
    record Reply(int status, long millis) {
        /** The status that closes the connection instead of responding. */
        static final int CLOSE = 0;
    }

    private static final Reply NEVER = ok(3_600_000);
    private static final int ROLLOUT_STEP_MILLIS = 14_000;

    /** The first row of new processes, whose code is not yet compiled. */
    static final Row COLD_CALLER = new Row("cold-caller", r -> ok(20));

    static final List<Row> ALL = List.of(
            COLD_CALLER,
            new Row("healthy-20ms", r -> ok(20)),
            new Row("healthy-200ms", r -> ok(200)),
            new Row("one-10x-slower", r -> ok(r.isHit() ? 200 : 20)),
            new Row("one-503", r -> r.isHit() ? error(503) : ok(20)),
            new Row("one-hangs", r -> r.isHit() ? NEVER : ok(20)),
            new Row("one-hangs-10%", r -> r.isHit() && r.dice < 10 ? NEVER : ok(20)),
            new Row("pause-3s", r -> ok(20)).fault(world -> world.pause(0, 3_000)),
            new Row("kill", r -> ok(100)).fault(world -> world.kill(0)),
            new Row("kill-GET", r -> ok(100)).fault(world -> world.kill(0)).with(row -> row.isGet = true),
            new Row("lost", r -> ok(20)).fault(world -> world.powerOff(0)),
            new Row("lost-no-timeout", r -> ok(20))
                    .fault(world -> world.powerOff(0))
                    .with(row -> row.timeoutMillis = -1),
            new Row("cold-provider", r -> ok(r.provider == 0 ? Math.max(20, 500 - r.age / 20) : 20))
                    .workers(4)
                    .joining()
                    .with(row -> row.seconds = 40),
            new Row("slow-route", r -> ok(r.dice < 10 ? 2_000 : 20)).with(row -> row.untimedPercent = 10),
            new Row("overload-2x", r -> ok(200)).workers(4),
            new Row("rollout", r -> ok(110)).rollout(), // five connections to each would be 88 % busy
            new Row("rollout-8-workers", r -> ok(125)).workers(8).rollout(), // two providers are 94 % busy

            // In the traps, a balancer that adapts can do worse than one that takes the providers in turn.
            new Row("trap-2x-for-a-minute", r -> ok(200)).workers(4).load(120, 60), // they can answer 3,600
            new Row("trap-one-thread-4x", r -> ok(100)).workers(1),
            new Row("trap-503-beside-200ms", r -> r.isHit() ? error(503) : ok(200)),
            new Row("trap-one-404", r -> r.isHit() ? error(404) : ok(60)),
            new Row("trap-one-closes", r -> r.isHit() ? error(Reply.CLOSE) : ok(60)),
            new Row("trap-all-503-for-2s", r -> r.at / 2_000 == 2 ? error(503) : ok(70)).workers(4),
            new Row("trap-30%-errors", r -> r.dice < 30 ? error(500) : ok(100)).workers(4),
            new Row("trap-errors-and-hang", r -> r.isHit() ? NEVER : r.dice < 10 ? error(404) : ok(20)),
            new Row("trap-errors-and-join", r -> r.dice < 30 ? error(404) : ok(60))
                    .workers(4)
                    .joining(),
            new Row("trap-long-polls", r -> ok(40)).workers(4).joining().with(row -> row.parked = Provider.POLL),
            new Row("trap-streams", r -> ok(40)).workers(4).joining().with(row -> row.parked = Provider.STREAM),
            new Row("trap-healthy-1s", r -> ok(1_000)),
            new Row("trap-healthy-3s", r -> ok(3_000)),
            new Row("trap-all-slow-down", r -> ok(r.at < FAULT_MILLIS ? 10 : 100)).workers(1),
            new Row("trap-all-become-1s", r -> ok(r.at < FAULT_MILLIS ? 20 : 1_000)),
            new Row("trap-all-become-3s", r -> ok(r.at < FAULT_MILLIS ? 20 : 3_000)),
            new Row("trap-only-long-polls", r -> ok(r.at < FAULT_MILLIS ? 20 : 23_000))
                    .load(12, 200)
                    .with(row -> row.timeoutMillis = 30_000),
            new Row("trap-wide-spread", r -> ok(100 + r.dice * 30L)),
            new Row("trap-one-thread-12x", r -> ok(300)).workers(1),
            new Row("trap-2x-and-cache", r -> ok(r.dice < 20 ? 0 : 250)).workers(4),
            new Row("trap-overload-ends", r -> ok(r.at < 8_000 ? 300 : 50)).workers(4),
            new Row("trap-starved-caller", r -> ok(20)).fault(World::slowDownCaller),
            new Row("trap-bursts", r -> ok(200)).with(row -> row.burst = 240),
            new Row("trap-bursts-503", r -> r.isHit() ? error(503) : ok(20)).with(row -> row.burst = 60),
            new Row("trap-burst-after-hangs", r -> r.at > 0 ? ok(2_000) : r.dice < 5 ? NEVER : ok(20))
                    .load(20, 20)
                    .with(row -> row.burst = 200),
            new Row("trap-8-clients-503", r -> r.isHit() ? error(503) : ok(20)).with(row -> row.clients = 8),
            new Row("trap-8-clients-2x", r -> ok(200)).workers(4).with(row -> row.clients = 8),
            new Row("trap-limit-of-5", r -> ok(90)).workers(5).with(row -> row.rejectsExcess = true),
            new Row("trap-30-providers-503", r -> r.isHit() ? error(503) : ok(200)).with(row -> row.providers = 30),
            new Row("trap-30-providers-hang", r -> r.isHit() ? NEVER : ok(200)).with(row -> row.providers = 30),
            new Row("trap-1-per-second-503", r -> r.isHit() ? error(503) : ok(20)).load(1, 600),
            new Row("trap-1-per-second-hang", r -> r.isHit() ? NEVER : ok(20)).load(1, 600),
            // Provider 0 finds everything, and can take little more than half of the load.
            new Row("trap-ordinary-404s", r -> new Reply(r.provider > 0 && r.dice < 40 ? 404 : 200, 60))
                    .workers(4)
                    .with(row -> {
                        row.providers = 5;
                        row.accepts404 = true;
                        row.showsShare = true;
                    }),
            // From 30 s on, the load needs all three providers.
            new Row("trap-one-recovers", r -> r.isHit() && r.at < 10_000 ? error(503) : ok(r.at < 30_000 ? 20 : 80))
                    .workers(4)
                    .load(120, 45)
                    .with(row -> row.showsShare = true));

    final String name;
    final Function<Request, Reply> replies;
    Consumer<World> fault = world -> {};
    int providers = 3;
    int requestsPerSecond = 120;
    int seconds = 20;
    int timeoutMillis = 5_000;
    int burst = 1;
    int clients = 1;

    /** The share of the requests whose latency is left out, because they are slow by design. */
    int untimedPercent;

    /** Whether the requests may be repeated. A caller by name then repeats one whose connection broke, once. */
    boolean isGet;

    /** Whether provider 0 starts only at the time of the fault. */
    boolean joinsLate;

    /** Requests beyond this number wait at the provider, which works on them even if their caller has given up. */
    int workers = Integer.MAX_VALUE;

    /** Whether such requests get status 429 instead. */
    boolean rejectsExcess;

    /** Whether status 404 is a right response. */
    boolean accepts404;

    /** Whether the table shows {@link Outcome#sharePercent}. */
    boolean showsShare;

    /** The path of further requests that never end, need no worker and are not counted; empty if there are none. */
    String parked = "";

    private Row(String name, Function<Request, Reply> replies) {
        this.name = name;
        this.replies = replies;
    }

    static Row named(String name) {
        return ALL.stream().filter(row -> row.name.equals(name)).findFirst().orElseThrow();
    }

    private static Reply ok(long millis) {
        return new Reply(200, millis);
    }

    private static Reply error(int status) {
        return new Reply(status, 0);
    }

    private Row with(Consumer<Row> change) {
        change.accept(this);
        return this;
    }

    private Row fault(Consumer<World> script) {
        fault = script;
        return this;
    }

    private Row workers(int count) {
        workers = count;
        return this;
    }

    private Row load(int rate, int length) {
        requestsPerSecond = rate;
        seconds = length;
        return this;
    }

    private Row joining() {
        joinsLate = true;
        return fault(world -> world.start(0));
    }

    /** Replaces one provider after the other. On a starved machine, the load may end first. */
    private Row rollout() {
        seconds = 45;
        return fault(world -> {
            long end = world.millis() + (long) providers * ROLLOUT_STEP_MILLIS;
            for (int provider = 0; provider < providers && world.millis() < end; provider++) {
                long next = world.millis() + ROLLOUT_STEP_MILLIS;
                world.stop(provider);
                world.sleep(world.downtimeMillis());
                world.start(provider);
                world.sleep(Math.max(3_000, next - world.millis()));
            }
        });
    }
}
