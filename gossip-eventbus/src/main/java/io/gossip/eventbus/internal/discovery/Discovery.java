/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.internal.index.Provider;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Service discovery at one address prefix. It exists before the member with that prefix, and outlives it.
 *
 * <p>It has the member's own snapshot, which changes before the member confirms a withdrawal. A {@code ClusterView} could still list
 * the provider then. The last snapshot stays when the member stops, so that requests in progress can still call other services.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class Discovery {
    private static final long SILENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record State(ClusterPicture picture, Map<NodeIdentity, Long> silentSinceNanos) {}

    private final Vertx vertx;
    private final GossipAddresses addresses;
    private final Environment environment;
    private final Offers offers;
    private final List<Runnable> membersListeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable State state;
    private volatile Promise<Void> complete = Promise.promise();

    private Discovery(Vertx vertx, GossipAddresses addresses) {
        this.vertx = vertx;
        this.addresses = addresses;
        environment = Environment.of(vertx);
        offers = new Offers(vertx, addresses.prefix(), this::isComplete);
    }

    public static Discovery of(Vertx vertx, GossipAddresses addresses) {
        return PerVertx.get(
                vertx, "discovery of " + addresses.prefix(), Discovery.class, () -> new Discovery(vertx, addresses));
    }

    public Vertx vertx() {
        return vertx;
    }

    public GossipAddresses addresses() {
        return addresses;
    }

    public Offers offers() {
        return offers;
    }

    /** {@return the latest snapshot; null before the first member has started} */
    public @Nullable ClusterPicture picture() {
        State now = state;
        return now == null ? null : now.picture();
    }

    public ProviderIndex index() {
        State now = state;
        return now == null ? ProviderIndex.EMPTY : PictureInternals.index(now.picture());
    }

    /**
     * {@return the offers of members that fell silent less than a minute ago} Members that are known to have ended are left out, because
     * their addresses get reused.
     */
    public List<Provider> silent(String name, Selection selection) {
        State now = state;
        if (now == null) {
            return List.of();
        }
        return PictureInternals.index(now.picture()).unresponsive(name, selection, member -> {
            Long since = now.silentSinceNanos().get(member);
            return since != null && environment.nanoTime() - since < SILENCE_NANOS;
        });
    }

    /** {@return whether the latest member has had a complete view of the cluster} */
    public boolean isComplete() {
        return complete.future().isComplete();
    }

    /** {@return a future that completes with {@link #isComplete}, on the node's context} */
    public Future<Void> whenComplete() {
        return complete.future();
    }

    /** Adds a listener that runs on the node's context after each snapshot that may have changed the state of a member. */
    public void addMembersListener(Runnable listener) {
        membersListeners.add(listener);
    }

    public void removeMembersListener(Runnable listener) {
        membersListeners.remove(listener);
    }

    /** Records that a member starts, before its first snapshot. */
    public void memberStarts() {
        if (isComplete()) {
            complete = Promise.promise();
        }
    }

    /** Records that the view is complete. Call it on the node's context. */
    public void viewCompleted() {
        complete.tryComplete();
    }

    /** Takes the member's next snapshot. Call it on the node's context. */
    public void update(SnapshotUpdate update, MemberTable table) {
        State before = state;
        KeysPublication keys = update.publication() instanceof KeysPublication change ? change : null;
        state = new State(
                update.picture(),
                before == null || keys == null || changes(keys, ReservedKeys.GONE)
                        ? silentSinceNanos(table)
                        : before.silentSinceNanos());
        if (keys == null) {
            membersListeners.forEach(Runnable::run);
        }
        ClusterPicture picture = update.picture();
        if (before == null || keys == null || keys.node().equals(picture.self())) {
            picture.member(picture.self()).ifPresent(self -> offers.requireKeys(self, picture.requiredKeys()));
        }
        if (keys != null && keys.node().equals(picture.self()) && changes(keys, ServiceInfo.KEY)) {
            offers.republish();
        }
    }

    private static boolean changes(KeysPublication keys, String key) {
        return keys.changes().stream().anyMatch(change -> change.key().equals(key));
    }

    private static Map<NodeIdentity, Long> silentSinceNanos(MemberTable table) {
        return table.members().stream()
                .filter(member -> member.wasEverLive() && !member.isLive() && !member.isProbablyGone())
                .collect(Collectors.toMap(Member::identity, Member::changedAtNanos));
    }
}
