/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Pause;
import io.gossip.core.internal.text.Zones;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;
import io.gossip.eventbus.internal.snapshot.OfferStamp;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of one member, as part of a {@link ClusterPicture}.
 *
 * <p>Applying a publication keeps the same object for each unchanged member. Derived data, such as encoded JSON, can
 * therefore be cached by object identity.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class MemberPicture {
    private final NodeIdentity identity;
    private final MemberState state;
    private final Pause pause;
    private final @Nullable Instant since;
    private final long heartbeat;
    private final long maxVersion;
    private final long lastGcVersion;
    private final ImmutableMemberEntryTable keys;
    private final OfferStamp offerStamp;

    // Parsed lazily. Two threads may race, and compute the same result.
    private @Nullable Parsed parsed;

    private record Parsed(Optional<ServiceInfo> service) {}

    MemberPicture(
            NodeIdentity identity,
            MemberState state,
            @Nullable Instant since,
            long heartbeat,
            long maxVersion,
            long lastGcVersion,
            ImmutableMemberEntryTable keys) {
        this(identity, state, Pause.NONE, since, heartbeat, maxVersion, lastGcVersion, keys, new OfferStamp());
    }

    private MemberPicture(
            NodeIdentity identity,
            MemberState state,
            Pause pause,
            @Nullable Instant since,
            long heartbeat,
            long maxVersion,
            long lastGcVersion,
            ImmutableMemberEntryTable keys,
            OfferStamp offerStamp) {
        this.identity = identity;
        this.state = state;
        this.pause = pause;
        this.since = since;
        this.heartbeat = heartbeat;
        this.maxVersion = maxVersion;
        this.lastGcVersion = lastGcVersion;
        this.keys = keys;
        this.offerStamp = offerStamp;
    }

    static MemberPicture of(MemberSnapshot member, @Nullable Instant since) {
        NodeSnapshot node = member.node();
        return new MemberPicture(
                node.identity(),
                member.state(),
                since,
                node.heartbeat(),
                node.maxVersion(),
                node.lastGcVersion(),
                ImmutableMemberEntryTable.of(node.entries()));
    }

    /** Returns a newly listed member, which is dead and has no keys until later publications update it. */
    static MemberPicture joined(NodeIdentity identity) {
        return new MemberPicture(identity, MemberState.DEAD, Instant.now(), 0, 0, 0, ImmutableMemberEntryTable.EMPTY);
    }

    MemberPicture with(MemberState newState) {
        if (newState == state) {
            return this;
        }
        MemberPicture next =
                new MemberPicture(identity, newState, Instant.now(), heartbeat, maxVersion, lastGcVersion, keys);
        next.parsed = parsed;
        return next;
    }

    MemberPicture with(Pause newPause) {
        return copy(newPause, heartbeat, new OfferStamp());
    }

    MemberPicture withHeartbeat(long newHeartbeat) {
        return copy(pause, newHeartbeat, offerStamp);
    }

    /** Returns this member for the index to read again. */
    MemberPicture restamped() {
        return copy(pause, heartbeat, new OfferStamp());
    }

    private MemberPicture copy(Pause newPause, long newHeartbeat, OfferStamp stamp) {
        MemberPicture next = new MemberPicture(
                identity, state, newPause, since, newHeartbeat, maxVersion, lastGcVersion, keys, stamp);
        next.parsed = parsed;
        return next;
    }

    OfferStamp offerStamp() {
        return offerStamp;
    }

    Pause pause() {
        return pause;
    }

    MemberPicture with(KeysPublication change) {
        List<KeyChange> changes = change.changes();
        ImmutableMemberEntryTable newKeys = (change.reset() ? ImmutableMemberEntryTable.EMPTY : keys).with(changes);
        boolean concernsOffers = change.reset();
        for (KeyChange one : changes) {
            concernsOffers |= concernsOffers(one.key());
        }
        MemberPicture next = new MemberPicture(
                identity,
                state,
                pause,
                since,
                heartbeat,
                change.maxVersion(),
                change.lastGcVersion(),
                newKeys,
                concernsOffers ? new OfferStamp() : offerStamp);
        next.parsed = concernsOffers ? null : parsed;
        return next;
    }

    private static boolean concernsOffers(String key) {
        return key.startsWith(ReservedKeys.OFFERS)
                || key.equals(ReservedKeys.OFFER_STATES)
                || key.equals(ServiceInfo.KEY)
                || key.equals(Zones.KEY);
    }

    /** {@return the member's identity} */
    public NodeIdentity identity() {
        return identity;
    }

    /** {@return the member's state as the local node sees it} */
    public MemberState state() {
        return state;
    }

    /**
     * Returns when the local node saw the member enter its state. The time is from the local clock, and is never before
     * the local node started.
     *
     * @return the time, or empty if this snapshot was converted directly from an engine snapshot
     */
    public Optional<Instant> since() {
        return Optional.ofNullable(since);
    }

    /** {@return whether the member is live} */
    public boolean isLive() {
        return state == MemberState.LIVE;
    }

    /**
     * {@return whether the member is live, but its process is silent while its machine still responds} This needs a
     * {@linkplain io.gossip.transport.GossipNodeOptions#setPauseTimeout pause timeout} on the local node.
     */
    public boolean isPaused() {
        return pause != Pause.NONE;
    }

    /**
     * {@return whether the member has been {@linkplain #isPaused paused} for so long that phi has passed its threshold} It is
     * then not {@linkplain ClusterPicture#isReady ready}, so it provides no service and owns no key.
     */
    public boolean isOverdue() {
        return pause == Pause.LONG;
    }

    /**
     * {@return the member's heartbeat, unsigned, as of the last full snapshot of the node; publications do not carry
     * it}
     */
    public long heartbeat() {
        return heartbeat;
    }

    /** {@return the version of the member's latest known change, unsigned} */
    public long maxVersion() {
        return maxVersion;
    }

    /** {@return the highest version among the member's garbage-collected entries, unsigned} */
    public long lastGcVersion() {
        return lastGcVersion;
    }

    /** {@return all entries, including tombstones and reserved keys, in UTF-8 order of their keys; unmodifiable} */
    public List<KeyMutation> entries() {
        return keys.entries();
    }

    /**
     * Finds the entries with a key prefix by binary search, including tombstones and reserved keys.
     *
     * @param prefix the key prefix, which may be empty
     * @return an unmodifiable view in UTF-8 order of the keys
     */
    public List<KeyMutation> entries(String prefix) {
        return keys.entries(prefix);
    }

    /**
     * Reads the values of the keys with a prefix, without deleted keys. Each call copies them.
     *
     * @param prefix the key prefix, which may be empty. Reserved keys match only if it begins with {@code gossip:}
     * @return an unmodifiable map of the whole keys, in their UTF-8 order
     */
    public Map<String, String> values(String prefix) {
        boolean reserved = ReservedKeys.isReserved(prefix);
        Map<String, String> values = new LinkedHashMap<>();
        for (KeyMutation entry : entries(prefix)) {
            if (ImmutableMemberEntryTable.isVisible(entry, reserved)) {
                values.put(entry.key(), entry.value());
            }
        }
        return Collections.unmodifiableMap(values);
    }

    /** {@return the number of keys, without tombstones and reserved keys} */
    public int keyCount() {
        return keys.visibleCount();
    }

    /**
     * Finds the entry of a key, which may be a tombstone.
     *
     * @return the entry, or empty if there is none
     */
    public Optional<KeyMutation> entry(String key) {
        return keys.find(key);
    }

    /**
     * Reads the value of a key.
     *
     * @return the value, or empty if the key is absent or deleted
     */
    public Optional<String> value(String key) {
        return entry(key)
                .filter(entry -> entry.status() != EntryStatus.TOMBSTONE)
                .map(KeyMutation::value);
    }

    /** {@return the zone that the member announces; empty if it announces none, or an invalid name} */
    public Optional<String> zone() {
        return value(Zones.KEY).filter(Zones::isValid);
    }

    /** {@return whether the member is a lite member, which holds no map replica and never votes} */
    public boolean isLite() {
        return value(ReservedKeys.LITE).isPresent();
    }

    /** {@return the member's service, or empty if its key {@code service} is absent or does not describe a service} */
    public Optional<ServiceInfo> service() {
        Parsed known = parsed;
        if (known == null) {
            known = new Parsed(value(ServiceInfo.KEY).flatMap(ServiceInfo::parse));
            parsed = known;
        }
        return known.service();
    }

    /** {@return a summary of the member without its keys} Jackson Databind writes the member as this summary. */
    @JsonValue
    public MemberSummary summary() {
        return new MemberSummary(identity, state, service().orElse(null), keyCount(), maxVersion, lastGcVersion);
    }

    @Override
    public String toString() {
        return identity + " " + state + " keys=" + keyCount() + " maxVersion=" + Long.toUnsignedString(maxVersion);
    }

    private static Pause pauseOf(JsonObject json) {
        if (json.getValue("overdue") instanceof Boolean isOverdue && isOverdue) {
            return Pause.LONG;
        }
        return json.getValue("paused") instanceof Boolean isPaused && isPaused ? Pause.SHORT : Pause.NONE;
    }

    static MemberPicture fromJson(JsonObject json) {
        return new MemberPicture(
                JsonFieldCodec.identity(JsonFieldCodec.object(json, "id")),
                MemberState.valueOf(JsonFieldCodec.text(json, "state").toUpperCase(Locale.ROOT)),
                pauseOf(json),
                json.getValue("since_ms") instanceof Number millis ? Instant.ofEpochMilli(millis.longValue()) : null,
                JsonFieldCodec.unsigned(json, "heartbeat"),
                JsonFieldCodec.unsigned(json, "max_version"),
                JsonFieldCodec.unsigned(json, "last_gc_version"),
                ImmutableMemberEntryTable.of(List.copyOf(JsonFieldCodec.array(json, "entries", JsonFieldCodec::entry))),
                new OfferStamp());
    }
}
