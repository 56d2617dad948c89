/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** Accepts responses only from addresses that were recently sent a request. It is disabled by default. */
public final class SolicitedResponseFilter {
    private static final int CAPACITY = 4_096;

    private final SequencedMap<GossipAddress, Long> askedAt = new LinkedHashMap<>();
    private final Supplier<GossipConfig> config;

    public SolicitedResponseFilter(Supplier<GossipConfig> config) {
        this.config = config;
    }

    public void asked(GossipAddress target, long nowNanos) {
        if (!config.get().solicitedAnswersOnly()) {
            return;
        }
        askedAt.remove(target); // moves it to the end of the insertion order
        askedAt.put(target, nowNanos);
        if (askedAt.size() > CAPACITY) {
            askedAt.pollFirstEntry();
        }
    }

    public boolean permits(GossipAddress source, long nowNanos) {
        if (!config.get().solicitedAnswersOnly()) {
            return true;
        }
        long timeoutNanos =
                Math.max(5_000_000_000L, 5 * config.get().gossipInterval().toNanos());
        Long asked = askedAt.get(source);
        return asked != null && nowNanos - asked <= timeoutNanos;
    }
}
