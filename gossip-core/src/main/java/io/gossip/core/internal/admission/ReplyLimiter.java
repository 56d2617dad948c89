/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.admission;

import io.gossip.core.admission.TokenBucket;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.membership.SourceTrust;
import java.util.function.Supplier;

/**
 * Bounds what a forged source can make us send to others. A SYN of 17 bytes can ask for an answer of 65 kB. So longer
 * answers to those who are not live members share one allowance: one for each address would be none, since the attacker
 * chooses the addresses. Beyond it answers are cut, not withheld, for a newcomer's first SYN looks just the same.
 */
public final class ReplyLimiter {
    /** Answers up to this many times the request are free for anyone: forging a source gains nothing by them. */
    private static final int FREE_REPLY_FACTOR = 3;

    private final Supplier<GossipConfig> config;
    private final SourceTrust trust;
    private final TokenBucket allowance;

    public ReplyLimiter(Supplier<GossipConfig> config, SourceTrust trust) {
        this.config = config;
        this.trust = trust;
        this.allowance = new TokenBucket(config.get().replyLimitBytes());
    }

    /** How long the answer to a request may be. */
    public int mostBytes(int requestBytes, GossipAddress source, long nowNanos) {
        int most = config.get().maxDatagramBytes();
        if (isFree(source)) {
            return most;
        }
        allowance.limit(config.get().replyLimitBytes());
        int free = FREE_REPLY_FACTOR * requestBytes;
        return (int) Math.min(most, Math.max(free, allowance.available(nowNanos)));
    }

    /** Takes note of the answer to a request. */
    public void answered(int answerBytes, int requestBytes, GossipAddress source, long nowNanos) {
        if (answerBytes > FREE_REPLY_FACTOR * requestBytes && !isFree(source)) {
            allowance.take(answerBytes, nowNanos);
        }
    }

    private boolean isFree(GossipAddress source) {
        return config.get().authenticated() || config.get().replyLimitBytes() == 0 || trust.isLiveMember(source);
    }
}
