/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.admission.TokenBucket;
import java.util.function.Supplier;

/**
 * Limits traffic amplification through forged source addresses.
 *
 * <p>A SYN of 17 bytes can request a response of 65 kB. Large responses to senders that are not live members therefore
 * share one allowance. An allowance per address would be useless, since the attacker chooses the addresses. Responses
 * beyond the allowance are truncated instead of dropped, because a joining member's first SYN looks the same.
 */
public final class ReplyAmplificationLimiter {
    /** Responses up to this multiple of the request are not limited, because they give a forger little gain. */
    private static final int FREE_REPLY_FACTOR = 3;

    private final Supplier<GossipConfig> config;
    private final SourceAddressTrustTracker trust;
    private final TokenBucket allowance;

    public ReplyAmplificationLimiter(Supplier<GossipConfig> config, SourceAddressTrustTracker trust) {
        this.config = config;
        this.trust = trust;
        this.allowance = new TokenBucket(config.get().replyLimitBytes());
    }

    /** Returns the maximum length of the response to a request. */
    public int maxResponseBytes(int requestBytes, GossipAddress source, long nowNanos) {
        int max = config.get().maxDatagramBytes();
        if (isFree(source)) {
            return max;
        }
        allowance.limit(config.get().replyLimitBytes());
        int free = FREE_REPLY_FACTOR * requestBytes;
        return (int) Math.min(max, Math.max(free, allowance.available(nowNanos)));
    }

    /** Charges a response to the allowance. */
    public void answered(int answerBytes, int requestBytes, GossipAddress source, long nowNanos) {
        if (answerBytes > FREE_REPLY_FACTOR * requestBytes && !isFree(source)) {
            allowance.take(answerBytes, nowNanos);
        }
    }

    private boolean isFree(GossipAddress source) {
        return config.get().authenticated() || config.get().replyLimitBytes() == 0 || trust.isLiveMember(source);
    }
}
