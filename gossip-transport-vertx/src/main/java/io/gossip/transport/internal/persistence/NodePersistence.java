/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.StoreHealth;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one running node remembers: a reader of its changes that hands on to the store what a restart would need.
 * Confined, except {@link #health} and {@link #formerlyConfigured}.
 */
public final class NodePersistence {
    private static final Duration PEERS_REFRESH = Duration.ofMinutes(1);
    private static final Duration PEERS_PAUSE = Duration.ofSeconds(1);

    private final NodeIdentity self;
    private final SignatureForm form;
    private final InstantSource clock;
    private final StoreWriter writer;
    private final PersistedPeers peers;
    private final Map<String, String> formerlyConfigured; // constant
    private final Map<String, String> configured;
    private Instant peersStored = Instant.MIN;

    public NodePersistence(
            GossipConfig config,
            InstantSource clock,
            StoreWriter writer,
            PersistedPeers peers,
            Map<String, String> formerlyConfigured,
            Map<String, String> configured) {
        this.self = config.self();
        this.form = config.signatures().form();
        this.clock = clock;
        this.writer = writer;
        this.peers = peers;
        this.formerlyConfigured = formerlyConfigured;
        this.configured = new LinkedHashMap<>(configured);
    }

    /** Looks for so many former members in a round, each for so many rounds. */
    public void lookFor(int fanout, long patienceRounds) {
        peers.settings(fanout, patienceRounds);
    }

    public Map<String, String> formerlyConfigured() {
        return formerlyConfigured;
    }

    public StoreHealth health() {
        return writer.health();
    }

    /**
     * {@return completes when what a command did is durable, at once if it wrote nothing}
     *
     * @param changes what is configured otherwise now; null for a key that no longer is
     */
    public Future<Void> stored(boolean wroteKeys, Map<String, @Nullable String> changes) {
        if (!changes.isEmpty()) {
            configured(changes);
        }
        return wroteKeys || !changes.isEmpty() ? writer.durable() : Future.succeededFuture();
    }

    private void configured(Map<String, @Nullable String> changes) {
        changes.forEach((key, value) -> {
            if (value == null) {
                configured.remove(key);
            } else {
                configured.put(key, value);
            }
        });
        writer.add(new MemberRecord.Configured(configured));
    }

    public void changed(List<ClusterEvent> events) {
        peers.changed(events, clock.instant());
        for (ClusterEvent event : events) {
            if (event instanceof ClusterEvent.KeysChanged keys
                    && keys.identity().equals(self)) {
                keys.changes().forEach(this::record);
            }
        }
    }

    // Versions are left out: the next generation numbers its keys anew. To go on as the same one would take every last
    // write to be on the disk, for a version that is lost would be used twice.
    private void record(KeyChange change) {
        if (isRemembered(change.key(), form)) {
            writer.add(
                    switch (change.kind()) {
                        case SET -> set(change, Optional.empty());
                        case DELETE_AFTER_TTL -> set(change, Optional.of(clock.instant()));
                        case DELETED, EXPIRED -> new MemberRecord.KeyGone(change.key());
                    });
        }
    }

    /** What the node itself writes, it writes anew at each start. */
    private static boolean isRemembered(String key, SignatureForm form) {
        return !ReservedKeys.isReserved(key) && !key.equals(form.key());
    }

    private static MemberRecord set(KeyChange change, Optional<Instant> collectedSince) {
        return new MemberRecord.KeySet(new MemberMemory.Key(change.key(), change.value(), collectedSince));
    }

    /** To be called in each round; {@return where else to send a SYN} */
    public List<GossipAddress> roundDone() {
        List<GossipAddress> wanted = peers.toLookFor();
        Instant now = clock.instant();
        Duration age = Duration.between(peersStored, now).abs(); // the clock may be set back
        if (age.compareTo(PEERS_REFRESH) >= 0 || (peers.isChanged() && age.compareTo(PEERS_PAUSE) >= 0)) {
            notePeers(now);
        }
        return wanted;
    }

    public Future<Void> close() {
        notePeers(clock.instant());
        return writer.close();
    }

    private void notePeers(Instant now) {
        peersStored = now;
        writer.add(new MemberRecord.PeersKnown(peers.toRemember(now)));
        writer.storeSoon(); // nobody waits for it; a failure is logged and counted
    }

    /**
     * {@return the visible keys as a store would remember them, the one written last at the end}
     *
     * <p>Since when one waits to be collected is not known to a calendar, so it gets its whole time from now on.
     */
    public static List<MemberMemory.Key> keys(Gossiper engine, NodeIdentity self, Instant now) {
        List<KeyMutation> visible = Objects.requireNonNull(
                engine.withState(access -> access.keys(self, ""), System.nanoTime())
                        .value(),
                "reading does not fail");
        return visible.stream()
                .filter(entry ->
                        isRemembered(entry.key(), engine.config().signatures().form()))
                .sorted(Comparator.comparing(KeyMutation::version, Long::compareUnsigned))
                .map(entry -> new MemberMemory.Key(
                        entry.key(),
                        entry.value(),
                        entry.status() == EntryStatus.DELETE_AFTER_TTL ? Optional.of(now) : Optional.empty()))
                .toList();
    }
}
