/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.MemberEvent;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the events of a running node, and passes to the store what the node needs after a restart. Confined to the
 * node's context, except for {@link #health} and {@link #formerlyConfigured}.
 */
public final class NodeStateRecorder {
    private static final Duration PEERS_REFRESH = Duration.ofMinutes(1);
    private static final Duration PEERS_PAUSE = Duration.ofSeconds(1);

    private final NodeIdentity self;
    private final SignatureForm form;
    private final InstantSource clock;
    private final GroupCommitStoreWriter writer;
    private final @Nullable DirectoryStore directory;
    private final RejoinPeerTracker peers;
    private final Map<String, String> formerlyConfigured; // never changes
    private final Map<String, String> configured;
    /** The stored keys that the settings rejected at startup and that have not been written since, by name. */
    private final Map<String, MemberMemory.Key> rejected = new LinkedHashMap<>();

    private Instant peersStored = Instant.MIN;

    public NodeStateRecorder(
            GossipConfig config,
            InstantSource clock,
            GroupCommitStoreWriter writer,
            @Nullable DirectoryStore directory,
            RejoinPeerTracker peers,
            Map<String, String> formerlyConfigured,
            Map<String, String> configured,
            List<MemberMemory.Key> rejected) {
        this.self = config.self();
        this.form = config.signatures().form();
        this.clock = clock;
        this.writer = writer;
        this.directory = directory;
        this.peers = peers;
        this.formerlyConfigured = formerlyConfigured;
        this.configured = new LinkedHashMap<>(configured);
        rejected.forEach(key -> this.rejected.put(key.key(), key));
    }

    /** Sets how many persisted peers are contacted per round, and for how many rounds. */
    public void configureRejoin(int fanout, long retentionRounds) {
        peers.configure(fanout, retentionRounds);
    }

    public Map<String, String> formerlyConfigured() {
        return formerlyConfigured;
    }

    public StoreHealth health() {
        return writer.health();
    }

    /**
     * {@return a future that completes when the writes of a command are durable, or immediately if it wrote nothing}
     *
     * @param changes the changed configuration, with null for a key that is no longer configured
     */
    public Future<Void> stored(boolean wroteKeys, Map<String, @Nullable String> changes) {
        if (!storesKeys()) {
            return Future.succeededFuture();
        }
        if (!changes.isEmpty()) {
            configured(changes);
        }
        return wroteKeys || !changes.isEmpty() ? writer.durable() : Future.succeededFuture();
    }

    private boolean storesKeys() {
        return directory == null || directory.storesKeys();
    }

    private void configured(Map<String, @Nullable String> changes) {
        changes.forEach((key, value) -> {
            if (value == null) {
                withdraw(key);
            } else {
                configured.put(key, value);
            }
        });
        writer.add(new MemberRecord.Configured(configured));
    }

    // The engine does not have a rejected key, so no event reports its removal. As at startup, a value that was written
    // at run time stays.
    private void withdraw(String key) {
        String configuredValue = configured.remove(key);
        MemberMemory.Key stored = rejected.get(key);
        if (stored != null && stored.value().equals(configuredValue)) {
            rejected.remove(key);
            writer.add(new MemberRecord.KeyGone(key));
        }
    }

    public void changed(List<MemberEvent> events) {
        peers.changed(events, clock.instant());
        for (MemberEvent event : events) {
            if (event instanceof MemberEvent.KeysChanged keys
                    && keys.member().identity().equals(self)) {
                keys.changes().forEach(this::record);
            }
        }
    }

    // Versions are not stored, because the next generation numbers its keys again. Continuing the same generation would
    // require every write to be on disk, or a lost version would be used twice.
    private void record(KeyChange change) {
        if (storesKeys() && isPersisted(change.key(), form)) {
            rejected.remove(change.key());
            writer.add(
                    switch (change.kind()) {
                        case SET -> set(change, Optional.empty());
                        case DELETE_AFTER_TTL -> set(change, Optional.of(clock.instant()));
                        case DELETED, EXPIRED -> new MemberRecord.KeyGone(change.key());
                    });
        }
    }

    /** Reserved keys and the signature are not persisted, because the node writes them at each start. */
    private static boolean isPersisted(String key, SignatureForm form) {
        return !ReservedKeys.isReserved(key) && !key.equals(form.key());
    }

    private static MemberRecord set(KeyChange change, Optional<Instant> collectedSince) {
        return new MemberRecord.KeySet(new MemberMemory.Key(change.key(), change.value(), collectedSince));
    }

    /**
     * Updates the stored peers if that is due, and returns further peers to send a SYN to. Called once per round.
     */
    public List<MemberMemory.Peer> roundDone() {
        List<MemberMemory.Peer> wanted =
                peers.toContact().stream().map(peers::at).toList();
        Instant now = clock.instant();
        Duration age = Duration.between(peersStored, now).abs(); // the wall clock may be set back
        if (age.compareTo(PEERS_REFRESH) >= 0 || (peers.isChanged() && age.compareTo(PEERS_PAUSE) >= 0)) {
            storePeers(now);
        }
        return wanted;
    }

    public Future<Void> close() {
        storePeers(clock.instant());
        return directory == null ? writer.close() : directory.closeFiles().transform(closed -> writer.close());
    }

    private void storePeers(Instant now) {
        peersStored = now;
        writer.add(new MemberRecord.PeersKnown(peers.toPersist(now)));
        writer.storeSoon(); // no caller waits; a failure is logged and counted
    }

    /**
     * {@return all keys that belong in the store} These are the keys that were rejected at startup, followed by the
     * node's visible keys in the order in which they were written.
     *
     * <p>The engine does not know the wall-clock time at which the time to live of a visible key began, so it restarts
     * now. A rejected key keeps the time that was stored at startup.
     */
    public List<MemberMemory.Key> keys(Gossiper engine, long nowNanos) {
        Instant now = clock.instant();
        List<KeyMutation> visible = Objects.requireNonNull(
                engine.withState(access -> access.keys(self, ""), nowNanos).value(),
                "the engine did not return the keys to persist; please report this bug");
        Stream<MemberMemory.Key> current = visible.stream()
                .filter(entry -> isPersisted(entry.key(), form))
                .sorted(Comparator.comparing(KeyMutation::version, Long::compareUnsigned))
                .map(entry -> new MemberMemory.Key(
                        entry.key(),
                        entry.value(),
                        entry.status() == EntryStatus.DELETE_AFTER_TTL ? Optional.of(now) : Optional.empty()));
        return Stream.concat(rejected.values().stream(), current).toList();
    }
}
