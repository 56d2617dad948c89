/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The options of an {@link Offer}. They are validated and copied when the offer is made.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class OfferOptions {
    private final Map<String, String> metadata = new TreeMap<>();
    private @Nullable String host;
    private List<Long> shards = List.of();
    private boolean tls;
    private @Nullable Supplier<? extends Future<?>> check;

    /** Creates the options of an offer at the member's advertised host, without metadata, shard, TLS or check. */
    public OfferOptions() {}

    /** {@return the metadata, sorted by key; unmodifiable} */
    public Map<String, String> getMetadata() {
        return Collections.unmodifiableMap(metadata);
    }

    /**
     * Adds an entry by which callers can {@linkplain ServiceRegistry#where select} the offer.
     *
     * @param key 1 to 128 characters of {@code A-Z a-z 0-9 _ . -}
     * @param value any text; not null
     */
    public OfferOptions putMetadata(String key, String value) {
        metadata.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, "value"));
        return this;
    }

    /** {@return the host that callers connect to; null for the member's advertised host} */
    public @Nullable String getHost() {
        return host;
    }

    /**
     * Sets the host that callers connect to. The member does not verify that the server can be reached there.
     *
     * @param value a name or an IP address without a port, and no wildcard; null for the member's advertised host
     */
    public OfferOptions setHost(@Nullable String value) {
        host = value;
        return this;
    }

    /** {@return the first shard; null if the service is not sharded, which lookups treat as shard 0} */
    public @Nullable Long getShard() {
        return shards.isEmpty() ? null : shards.getFirst();
    }

    /**
     * Sets the only shard that the offer serves.
     *
     * @param value 0 or greater
     */
    public OfferOptions setShard(long value) {
        return setShards(value);
    }

    /** {@return the shards in the order in which they were set, unmodifiable; empty if the service is not sharded} */
    public List<Long> getShards() {
        return shards;
    }

    /**
     * Sets the shards that the offer serves. It is one provider, which {@link ServiceRegistry#shard} finds under each of them. To
     * change the shards, make the offer again with all of them.
     *
     * @param values 0 or greater; a repeated one counts once. {@link ServiceInfo#shard()} has only the first
     * @throws IllegalArgumentException if there is none
     */
    public OfferOptions setShards(long... values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("An offer needs at least one shard, because lookups would take it for"
                    + " shard 0. Withdraw the offer of a server that has none");
        }
        shards = LongStream.of(values).distinct().boxed().toList();
        return this;
    }

    /** {@return whether the offer is marked as TLS} */
    public boolean isTls() {
        return tls;
    }

    /** Marks the offer as TLS, so that the clients of its service always use TLS for it. This does not configure the server. */
    public OfferOptions setTls(boolean value) {
        tls = value;
        return this;
    }

    /** {@return the health check; null if there is none} */
    public @Nullable Supplier<? extends Future<?>> getCheck() {
        return check;
    }

    /**
     * Sets a health check, which runs every second on the context that makes the offer. It fails if it throws, or if its future
     * fails, takes over 2 s, or has the result {@code false} or a {@code CheckResult} or {@code Status} of vertx-health-check that is down.
     * The service is listed from a success until two consecutive failures.
     *
     * <p>If checks are late because they had to wait for their context, or while its worker pool is full, the provider is busy. It stays
     * listed as a last resort, like a paused one, and fails only if no check has passed for a minute.
     *
     * <p>Each instance of a verticle runs its own check, and one that passes keeps the offer listed. If an instance makes the same
     * offer again, its new check replaces those of all instances. When a drain ends, the offer needs a new success.
     *
     * <p>All members show an offer whose check fails, with the simple name of the exception's class. The message is only logged by
     * this member. Callers never fall back to such an offer, so do not check a dependency that all providers share.
     *
     * @param value starts one check, and must not block an event loop; null for no check
     */
    public OfferOptions setCheck(@Nullable Supplier<? extends Future<?>> value) {
        check = value;
        return this;
    }
}
