/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingOptionTable.*;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.messaging.internal.connection.Limits;
import io.gossip.transport.option.Option;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a member talks to others. As JSON: one field for each property, durations in whole milliseconds with {@code Millis}
 * behind the name, {@code tls} as {@link MessagingTls} reads it; every field optional. Setters refuse what is not as they say
 * with an {@link IllegalArgumentException} that names option, bounds and value.
 *
 * <p><b>Threads:</b> confined.
 */
public class MessagingOptions {
    /** Where connections are taken unless set otherwise: loopback, any free port. */
    public static final String DEFAULT_LISTEN_ADDRESS = "127.0.0.1:0";

    /** Largest payload unless set otherwise, bytes. */
    public static final int DEFAULT_MAX_PAYLOAD_BYTES = 1 << 20;

    /** Most unconfirmed messages to one peer unless set otherwise. */
    public static final int DEFAULT_MAX_UNCONFIRMED_MESSAGES = 10_000;

    /** Most bytes of unconfirmed messages to one peer unless set otherwise. */
    public static final long DEFAULT_MAX_UNCONFIRMED_BYTES = 16L << 20;

    /** Most messages that wait for their reader unless set otherwise. */
    public static final int DEFAULT_MAX_INCOMING_MESSAGES = 1_000;

    /** Most bytes of messages that wait for their reader unless set otherwise. */
    public static final long DEFAULT_MAX_INCOMING_BYTES = 16L << 20;

    /** Most connections taken at a time unless set otherwise. */
    public static final int DEFAULT_MAX_CONNECTIONS = 4_096;

    /** Longest wait between two attempts to connect unless set otherwise. */
    public static final Duration DEFAULT_MAX_RECONNECT_DELAY = Duration.ofSeconds(5);

    /** Silence after which a connection counts as broken unless set otherwise. */
    public static final Duration DEFAULT_SILENCE_TIMEOUT = Duration.ofSeconds(15);

    /** Time after which a message is sent through a proxy once more unless set otherwise. */
    public static final Duration DEFAULT_RESEND_DELAY = Duration.ofSeconds(5);

    /** Time that messages to a dead peer are kept unless set otherwise. */
    public static final Duration DEFAULT_DEAD_PEER_PATIENCE = Duration.ofMinutes(1);

    /** Time that closing waits for confirmations unless set otherwise. */
    public static final Duration DEFAULT_CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final OptionValues values;

    /** The defaults. */
    public MessagingOptions() {
        values = new OptionValues(OPTIONS);
    }

    /** A copy. */
    public MessagingOptions(MessagingOptions other) {
        values = new OptionValues(other.values);
    }

    /**
     * Reads what {@link #toJson()} wrote; what is missing or null keeps its default.
     *
     * @throws IllegalArgumentException naming the field, for an unknown one or a bad value
     */
    public MessagingOptions(JsonObject json) {
        this();
        values.read(json);
    }

    /** {@return the options as JSON} */
    public JsonObject toJson() {
        return values.toJson();
    }

    private <T> MessagingOptions set(Option<T> option, @Nullable T value) {
        values.set(option, value);
        return this;
    }

    /** The values themselves, for those who compare options one by one. */
    OptionValues values() {
        return values;
    }

    /** {@return where connections are taken, {@code host:port}} */
    public String getListenAddress() {
        return values.get(LISTEN_ADDRESS);
    }

    /** Sets where connections are taken ({@code host:port} or {@code [IPv6]:port}; port 0 takes any free one). */
    public MessagingOptions setListenAddress(String value) {
        return set(LISTEN_ADDRESS, value);
    }

    /** {@return the address that others are told: unless set, the one listened at} */
    public String getAdvertiseAddress() {
        return Objects.requireNonNullElseGet(values.find(ADVERTISE_ADDRESS), this::getListenAddress);
    }

    /**
     * Sets the address that others are told, for one behind a translation of addresses or with a wildcard to listen at
     * ({@code host:port}; port 0 stands for the one listened at; null: the address listened at).
     */
    public MessagingOptions setAdvertiseAddress(@Nullable String value) {
        return set(ADVERTISE_ADDRESS, value);
    }

    /** {@return the proxies that this member talks through, in order of preference} */
    public List<String> getProxies() {
        return values.get(PROXIES);
    }

    /**
     * Sets the proxies that this member talks through, and that others reach it through (addresses {@code host:port},
     * the preferred one first; empty: talk directly).
     */
    public MessagingOptions setProxies(List<String> value) {
        return set(PROXIES, value);
    }

    /** {@return the only addresses this member connects to; null: those that follow from the cluster} */
    public @Nullable List<String> getSubscribe() {
        return values.find(SUBSCRIBE);
    }

    /**
     * Sets the only addresses that this member connects to, whatever the cluster says (addresses {@code host:port}, the
     * preferred one first; null: what follows from the cluster). Others are not told.
     */
    public MessagingOptions setSubscribe(@Nullable List<String> value) {
        return set(SUBSCRIBE, value);
    }

    /** {@return the largest payload, bytes} */
    public int getMaxPayloadBytes() {
        return values.get(MAX_PAYLOAD_BYTES);
    }

    /**
     * Sets the largest payload (bytes, 1 to 2^30). A larger one is refused when sent, and ends the connection when
     * received.
     */
    public MessagingOptions setMaxPayloadBytes(int value) {
        return set(MAX_PAYLOAD_BYTES, value);
    }

    /** {@return the most unconfirmed messages to one peer} */
    public int getMaxUnconfirmedMessages() {
        return values.get(MAX_UNCONFIRMED_MESSAGES);
    }

    /** Sets how many unconfirmed messages are kept for one peer (1 to 65,536). */
    public MessagingOptions setMaxUnconfirmedMessages(int value) {
        return set(MAX_UNCONFIRMED_MESSAGES, value);
    }

    /** {@return the most bytes of unconfirmed messages to one peer} */
    public long getMaxUnconfirmedBytes() {
        return values.get(MAX_UNCONFIRMED_BYTES);
    }

    /**
     * Sets how many bytes of unconfirmed messages are kept for one peer; a single message may be longer. At least 1.
     */
    public MessagingOptions setMaxUnconfirmedBytes(long value) {
        return set(MAX_UNCONFIRMED_BYTES, value);
    }

    /** {@return what happens to a message for a peer with a full queue} */
    public FullQueuePolicy getFullQueuePolicy() {
        return values.get(FULL_QUEUE_POLICY);
    }

    /** Sets what happens to a message for a peer with a full queue. */
    public MessagingOptions setFullQueuePolicy(FullQueuePolicy value) {
        return set(FULL_QUEUE_POLICY, value);
    }

    /** {@return the most messages that wait for their reader} */
    public int getMaxIncomingMessages() {
        return values.get(MAX_INCOMING_MESSAGES);
    }

    /**
     * Sets how many messages may wait for the reader of {@link MessageNode#incoming()}; then nothing more is read from
     * any connection until it has caught up. At least 1.
     */
    public MessagingOptions setMaxIncomingMessages(int value) {
        return set(MAX_INCOMING_MESSAGES, value);
    }

    /** {@return the most bytes of messages that wait for their reader} */
    public long getMaxIncomingBytes() {
        return values.get(MAX_INCOMING_BYTES);
    }

    /** Sets how many bytes of messages may wait for their reader (bytes, at least 1). */
    public MessagingOptions setMaxIncomingBytes(long value) {
        return set(MAX_INCOMING_BYTES, value);
    }

    /** {@return the most connections taken at a time} */
    public int getMaxConnections() {
        return values.get(MAX_CONNECTIONS);
    }

    /** Sets how many connections are taken at a time; one more is closed at once. At least 1. */
    public MessagingOptions setMaxConnections(int value) {
        return set(MAX_CONNECTIONS, value);
    }

    /** {@return the longest wait between two attempts to connect} */
    public Duration getMaxReconnectDelay() {
        return values.get(MAX_RECONNECT_DELAY);
    }

    /**
     * Sets the longest wait between two attempts to connect (1 ms to 1 h). The first wait is short, each later one
     * twice as long, and each is shortened at random by up to a half.
     */
    public MessagingOptions setMaxReconnectDelay(Duration value) {
        return set(MAX_RECONNECT_DELAY, value);
    }

    /** {@return the silence after which a connection counts as broken} */
    public Duration getSilenceTimeout() {
        return values.get(SILENCE_TIMEOUT);
    }

    /**
     * Sets the silence after which a connection counts as broken (1 ms to 1 h). Each side says that it is alive three
     * times as often, also while it reads nothing. All members should have the same value.
     */
    public MessagingOptions setSilenceTimeout(Duration value) {
        return set(SILENCE_TIMEOUT, value);
    }

    /** {@return the time after which a message is sent through a proxy once more} */
    public Duration getResendDelay() {
        return values.get(RESEND_DELAY);
    }

    /**
     * Sets the time after which a message that nobody confirmed is sent through a proxy once more: what a proxy loses,
     * its sender cannot see. 1 ms to 1 h.
     */
    public MessagingOptions setResendDelay(Duration value) {
        return set(RESEND_DELAY, value);
    }

    /** {@return the time that messages to a dead peer are kept} */
    public Duration getDeadPeerPatience() {
        return values.get(DEAD_PEER_PATIENCE);
    }

    /**
     * Sets how long messages to a dead peer are kept in case it comes back (1 ms to 1 h). For one that left, was
     * removed or was started anew they are given up at once.
     */
    public MessagingOptions setDeadPeerPatience(Duration value) {
        return set(DEAD_PEER_PATIENCE, value);
    }

    /** {@return the time that closing waits for confirmations} */
    public Duration getCloseTimeout() {
        return values.get(CLOSE_TIMEOUT);
    }

    /** Sets how long closing waits for confirmations (1 ms to 1 h). */
    public MessagingOptions setCloseTimeout(Duration value) {
        return set(CLOSE_TIMEOUT, value);
    }

    /** {@return keys and certificates; null: clear text} */
    public @Nullable MessagingTls getTls() {
        return values.find(TLS);
    }

    /** Sets keys and certificates for mutual TLS (the files; null: clear text). */
    public MessagingOptions setTls(@Nullable MessagingTls value) {
        return set(TLS, value);
    }

    Limits limits() {
        return new Limits(
                getMaxPayloadBytes(),
                getMaxUnconfirmedMessages(),
                getMaxUnconfirmedBytes(),
                getFullQueuePolicy() == FullQueuePolicy.DROP_OLDEST,
                getMaxIncomingMessages(),
                getMaxIncomingBytes(),
                getMaxConnections(),
                getMaxReconnectDelay().toMillis(),
                getSilenceTimeout().toMillis());
    }

    /**
     * {@return whether all options are the same now: not for a key of a map while they may change}
     *
     * @param other what to compare with
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MessagingOptions that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }
}
