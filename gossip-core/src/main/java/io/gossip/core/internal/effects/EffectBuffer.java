/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.effects;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineCounter;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.text.Utf8;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Collects the effects of one step, in order. */
public final class EffectBuffer {
    private static final int MAX_NOTICE_CHARS = 500;

    private final List<Effect> pending = new ArrayList<>();
    private final NoticeRateLimiter limit = new NoticeRateLimiter();
    private final WakeUpRequestCoalescer timer = new WakeUpRequestCoalescer();
    private final EngineCounters counters;
    private Predicate<ClusterEvent> filter = event -> true;
    private long nowNanos;

    public EffectBuffer(EngineCounters counters) {
        this.counters = counters;
    }

    /** Begins a step. */
    public void begin(long stepNanos) {
        nowNanos = stepNanos;
    }

    /** Returns the time of the current step, in nanoseconds. */
    public long nowNanos() {
        return nowNanos;
    }

    public void add(Effect effect) {
        pending.add(effect);
    }

    /** Adds a send effect and counts it. Counting happens here because one encoded SYN may go to several peers. */
    public void send(Effect.Send send) {
        counters.sent(send.type(), send.datagram().length);
        pending.add(send);
    }

    /**
     * Requests a wake-up after a positive delay, unless an earlier one is due. A component that is woken early requests
     * it again.
     */
    public void wakeWithin(long delayNanos) {
        timer.want(nowNanos + delayNanos);
    }

    /** Records that a wake-up has occurred. */
    public void woken() {
        timer.fired(nowNanos);
    }

    /** Sets the filter that decides which events observers receive. */
    public void filter(Predicate<ClusterEvent> passes) {
        filter = passes;
    }

    public void changed(ClusterEvent event) {
        if (filter.test(event)) {
            show(event);
        }
    }

    /** Adds an event about verified state, bypassing the filter. */
    public void show(ClusterEvent event) {
        pending.add(new Effect.Changed(event));
    }

    public void notice(Effect.Notice.Kind kind, String text) {
        switch (limit.decide(kind, nowNanos)) {
            case EMIT -> pending.add(new Effect.Notice(kind, oneLine(text)));
            case EMIT_AS_LAST ->
                pending.add(new Effect.Notice(
                        kind, oneLine(text) + " (further " + kind + " notices of the next minute are only counted)"));
            case COUNT -> counters.increment(EngineCounter.NOTICES_WITHHELD);
        }
    }

    // Names come from unverified senders, who must not be able to forge or flood log lines.
    private static String oneLine(String text) {
        String start = Utf8.shortened(text, MAX_NOTICE_CHARS);
        StringBuilder line = new StringBuilder(start.length());
        start.codePoints().forEach(c -> line.appendCodePoint(breaksLine(c) ? '?' : c));
        return line.toString();
    }

    private static boolean breaksLine(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.CONTROL
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR
                || type == Character.SURROGATE;
    }

    public List<Effect> drain() {
        if (timer.isDueSooner()) {
            pending.add(new Effect.WakeLater(timer.wantedNanos() - nowNanos));
        }
        List<Effect> drained = List.copyOf(pending);
        pending.clear();
        return drained;
    }
}
