/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.vertx.core.http.HttpVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;

/** Random calls to healthy providers: every response takes less than its call's timeout. Times are in milliseconds. */
record CallWorkload(int providers, int clients, HttpVersion version, List<Call> calls) {
    /** The first provider can be slower than the others. */
    record Call(long at, int client, long timeout, long millisAtFirst, long millisAtOthers) {}

    /** The calls that an outage fails for each client and provider. */
    static final int OUTAGE_CALLS = 6;

    /** The last is that of a long poll. */
    private static final long[] TIMEOUTS = {300, 1_000, 2_000, 5_000, 5_000, 10_000, 60_000};

    static CallWorkload random(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int clients = (int) logUniform(random, 1, 17);
        double perSecond = logUniform(random, 0.1, 500);
        double length = 1_000 * Math.max(15, Math.min(120, 1_000 / perSecond));
        DoubleUnaryOperator slowdown = slowdown(random, length);
        boolean slowsAll = random.nextInt(4) > 0;
        double[] weights = random.doubles(random.nextInt(1, 5), 0.05, 1).toArray();
        double total = Arrays.stream(weights).sum();
        List<Call> calls = new ArrayList<>();
        for (double weight : weights) { // one for each route
            long timeout = TIMEOUTS[random.nextInt(TIMEOUTS.length)];
            double slowest = timeout * random.nextDouble(0.05, 0.95);
            double usual = random.nextBoolean() ? slowest : slowest / logUniform(random, 1, 300);
            double spread = random.nextBoolean() ? 0 : random.nextDouble();
            for (long at : arrivals(random, perSecond * weight / total, length)) {
                double factor = 1 - spread * random.nextDouble();
                long slowed = 1 + (long) (factor * (usual + (slowest - usual) * slowdown.applyAsDouble((double) at)));
                long atOthers = slowsAll ? slowed : 1 + (long) (factor * usual);
                calls.add(new Call(at, random.nextInt(clients), timeout, slowed, atOthers));
            }
        }
        calls.sort(Comparator.comparingLong(Call::at));
        HttpVersion version = random.nextInt(3) == 0 ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1;
        return new CallWorkload(random.nextInt(1, 6), clients, version, calls);
    }

    /** Returns 40 calls a second for some time, with a timeout of 5 s, to one provider whose latency rises evenly and then stays. */
    static CallWorkload steady(long length, long firstMillis, long lastMillis, long ramp) {
        List<Call> calls = new ArrayList<>();
        for (long at = 0; at < length; at += 25) {
            long millis = firstMillis + (lastMillis - firstMillis) * Math.min(at, ramp) / ramp;
            calls.add(new Call(at, 0, 5_000, millis, millis));
        }
        return new CallWorkload(1, 1, HttpVersion.HTTP_1_1, calls);
    }

    /** Returns these calls after some that miss their timeout, and turn on the limit of each client at each provider. */
    CallWorkload afterAnOutage() {
        List<Call> all = new ArrayList<>();
        for (int i = 0; i < OUTAGE_CALLS * providers * clients; i++) {
            all.add(new Call(0, i % clients, 5_000, 6_000, 6_000));
        }
        calls.forEach(call ->
                all.add(new Call(5_100 + call.at, call.client, call.timeout, call.millisAtFirst, call.millisAtOthers)));
        return new CallWorkload(providers, clients, version, all);
    }

    /** Returns how far responses have slowed down at a time, from 0 to 1. That happens suddenly or gradually, and may end. */
    private static DoubleUnaryOperator slowdown(SplittableRandom random, double length) {
        double from = random.nextDouble(0.1, 0.6) * length;
        double ramp = random.nextBoolean() ? 1 : logUniform(random, 1_000, length / 2);
        double until = from + random.nextDouble(0.1, 1) * length;
        return at -> at < from || at > until ? 0 : Math.min(1, (at - from) / ramp);
    }

    /** Calls come at random times, or in batches with pauses between them. */
    private static List<Long> arrivals(SplittableRandom random, double perSecond, double length) {
        List<Long> times = new ArrayList<>();
        if (random.nextBoolean()) {
            for (double at = 0; at < length; at += random.nextExponential() * 1_000 / perSecond) {
                times.add((long) at);
            }
            return times;
        }
        double pause = logUniform(random, 500, length / 3);
        for (double at = random.nextDouble(pause); at < length; at += pause) {
            times.addAll(Collections.nCopies((int) Math.ceil(perSecond * pause / 1_000), (long) at));
        }
        return times;
    }

    private static double logUniform(SplittableRandom random, double min, double max) {
        return min * Math.pow(max / min, random.nextDouble());
    }

    @Override
    public String toString() {
        return calls.size() + " calls of " + clients + " clients to " + providers + " providers over " + version;
    }
}
