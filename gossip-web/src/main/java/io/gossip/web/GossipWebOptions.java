/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.WebOptionTable.*;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.eventbus.GossipOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.option.Option;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link GossipWebVerticle} is set up. In JSON every option has the name of its property, {@code security} as {@link
 * WebSecurityOptions} reads it, and an unknown name is refused. Setters refuse what is not as they say with an {@link
 * IllegalArgumentException} that names option, bounds and value.
 *
 * <p><b>Threads:</b> confined.
 */
public class GossipWebOptions {
    /** Where to listen unless told otherwise. */
    public static final String DEFAULT_HOST = "127.0.0.1";

    /** The TCP port unless told otherwise. */
    public static final int DEFAULT_PORT = 10_000;

    /** What the event bus addresses of the node begin with unless told otherwise. */
    public static final String DEFAULT_ADDRESS_PREFIX = GossipOptions.DEFAULT_ADDRESS_PREFIX;

    /** Default: whether {@code GET /set_kv} may write. */
    public static final boolean DEFAULT_SET_KEY_BY_GET = true;

    /** Default: whether the node may ask other members what they believe. */
    public static final boolean DEFAULT_COMPARE_MEMBERS = true;

    /** Default: how old the heartbeats in {@code GET /} may be, ms. */
    public static final long DEFAULT_GOSSIP_INTERVAL_MILLIS = 1_000;

    /** Default: how many event streams may be open at a time. */
    public static final int DEFAULT_MAX_EVENT_STREAMS = 1_000;

    /** Default: how many answers may be held at a time until something changes. */
    public static final int DEFAULT_MAX_HELD_ANSWERS = 1_000;

    /** Default: about how many bytes of past events are kept for streams to resume from and slow readers to catch up. */
    public static final long DEFAULT_EVENT_LOG_BYTES = 16L * 1024 * 1024;

    private final OptionValues values;

    /** The defaults. */
    public GossipWebOptions() {
        values = new OptionValues(OPTIONS);
        setSecurity(new WebSecurityOptions());
    }

    /** A copy. */
    public GossipWebOptions(GossipWebOptions other) {
        values = new OptionValues(other.values);
        setSecurity(new WebSecurityOptions(other.getSecurity()));
    }

    /**
     * Reads what {@link #toJson()} wrote; what is missing or null keeps its default.
     *
     * @throws IllegalArgumentException naming the field, for an unknown one or a bad value
     */
    public GossipWebOptions(JsonObject json) {
        values = new OptionValues(OPTIONS);
        values.read(json);
        if (!values.isSet(SECURITY)) {
            setSecurity(new WebSecurityOptions());
        }
    }

    private <T> GossipWebOptions set(Option<T> option, @Nullable T value) {
        values.set(option, value);
        return this;
    }

    /** The values themselves, for those who compare options one by one. */
    OptionValues values() {
        return values;
    }

    /** {@return the options as JSON} */
    public JsonObject toJson() {
        return values.toJson();
    }

    /** {@return the host name or address to listen at} */
    public String getHost() {
        return values.get(HOST);
    }

    /**
     * Sets where to listen (a host name or address of this machine, not blank). Whoever reaches this address can read
     * all and write this member's keys.
     */
    public GossipWebOptions setHost(String value) {
        return set(HOST, value);
    }

    /** {@return the TCP port to listen at; 0 for any free one} */
    public int getPort() {
        return values.get(PORT);
    }

    /** A copy that listens at the host and port number of the gossip, unless it was told where to listen. */
    GossipWebOptions beside(HostPort gossip) {
        GossipWebOptions copy = new GossipWebOptions(this);
        return !values.isSet(HOST) && !values.isSet(PORT)
                ? copy.setHost(gossip.host()).setPort(gossip.port())
                : copy;
    }

    /** Sets the TCP port to listen at (0 to 65,535; 0 for any free one). */
    public GossipWebOptions setPort(int value) {
        return set(PORT, value);
    }

    /** {@return what the event bus addresses of the node begin with} */
    public String getAddressPrefix() {
        return values.get(ADDRESS_PREFIX);
    }

    /** Sets which node to show (the prefix that its verticle serves, not blank). */
    public GossipWebOptions setAddressPrefix(String value) {
        return set(ADDRESS_PREFIX, value);
    }

    /** {@return whether {@code GET /set_kv} may write; POST and PUT always may} */
    public boolean isSetKeyByGet() {
        return values.get(SET_KEY_BY_GET);
    }

    /** Sets whether {@code GET /set_kv} may write, as older clients want it to (false to answer it 405). */
    public GossipWebOptions setSetKeyByGet(boolean value) {
        return set(SET_KEY_BY_GET, value);
    }

    /** {@return whether the node may ask other members what they believe} */
    public boolean isCompareMembers() {
        return values.get(COMPARE_MEMBERS);
    }

    /**
     * Sets whether {@code GET /api/v1/diff} may make the node ask another live member over HTTP, at the address that it
     * advertises in {@code gossip:http}, if that is the machine it gossips from (false to answer it 403).
     */
    public GossipWebOptions setCompareMembers(boolean value) {
        return set(COMPARE_MEMBERS, value);
    }

    /** {@return how old the heartbeats in {@code GET /} may be, in milliseconds} */
    public long getGossipIntervalMillis() {
        return values.get(GOSSIP_INTERVAL);
    }

    /**
     * Sets how old the heartbeats in {@code GET /} may be (1 ms to 1 h). Give the node's own gossip interval: in less
     * time they do not rise.
     */
    public GossipWebOptions setGossipIntervalMillis(long value) {
        return set(GOSSIP_INTERVAL, value);
    }

    /** {@return how many event streams may be open at a time} */
    public int getMaxEventStreams() {
        return values.get(MAX_EVENT_STREAMS);
    }

    /** Sets how many event streams may be open at a time (0 to 1,000,000; 0 for none). One more is answered 503. */
    public GossipWebOptions setMaxEventStreams(int value) {
        return set(MAX_EVENT_STREAMS, value);
    }

    /** {@return how many answers may be held at a time until something changes} */
    public int getMaxHeldAnswers() {
        return values.get(MAX_HELD_ANSWERS);
    }

    /**
     * Sets how many answers may be held at a time ({@code ?wait=}). One more is answered 503.
     *
     * @param value 0 to 1,000,000; 0 for none
     */
    public GossipWebOptions setMaxHeldAnswers(int value) {
        return set(MAX_HELD_ANSWERS, value);
    }

    /** {@return about how many bytes of past events are kept} */
    public long getEventLogBytes() {
        return values.get(EVENT_LOG_BYTES);
    }

    /**
     * Sets about how many bytes of past events are kept, for streams to resume from and for slow readers to catch up:
     * who needs an event that is gone is sent a reset, or cut (bytes, 0 to 2^40). The last event is always kept.
     */
    public GossipWebOptions setEventLogBytes(long value) {
        return set(EVENT_LOG_BYTES, value);
    }

    /** {@return where the other members reach this web interface; null if that follows from the gossip address} */
    public @Nullable String getAdvertiseAddress() {
        return values.find(ADVERTISE_ADDRESS);
    }

    /**
     * Sets where the other members reach this web interface ({@code host:port}, no wildcard; port 0 for the one that is
     * listened at; null for the default); they learn it by the reserved key {@code gossip:http}. By default it is the
     * host at which they gossip with this member, with the port that is listened at; and if that is the loopback only,
     * while the member gossips elsewhere, there is no such address.
     */
    public GossipWebOptions setAdvertiseAddress(@Nullable String value) {
        return set(ADVERTISE_ADDRESS, value);
    }

    /** {@return who may use it, and how it protects itself; the object itself, to be changed in place} */
    public WebSecurityOptions getSecurity() {
        return values.get(SECURITY);
    }

    /** Sets who may use it, and how it protects itself (the options; not copied). */
    public GossipWebOptions setSecurity(WebSecurityOptions value) {
        return set(SECURITY, value);
    }

    /**
     * {@return whether all options are the same}
     *
     * @param other what to compare with
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GossipWebOptions that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    /** {@return the options as JSON, with the roles of the tokens only} */
    @Override
    public String toString() {
        return withoutSecrets().encode();
    }

    /** For logs. */
    JsonObject withoutSecrets() {
        return toJson().put("security", getSecurity().withoutSecrets());
    }
}
