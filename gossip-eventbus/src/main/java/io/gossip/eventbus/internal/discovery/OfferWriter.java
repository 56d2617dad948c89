/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import io.gossip.core.state.VersionedValue;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.store.NotStoredException;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the offers of one address prefix to a node, and waits for confirmations.
 *
 * <p>Callers of earlier releases read only the key {@code service}. If it duplicates an offer, it is deleted and restored with that offer.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class OfferWriter {
    /** The value of the key {@code service} while it is deleted on behalf of an offer. */
    private volatile @Nullable String suspended;

    void forgetService() {
        suspended = null;
    }

    /** Sets or deletes the key of an offer. If the key is in that state already, nothing is sent. */
    Future<Void> write(GossipNode node, OfferKey offer, boolean isListed) {
        return node.withState(access -> {
                    access.setReserved(
                            offer.key(), isListed ? Optional.of(offer.value(node.self())) : Optional.empty());
                    Optional<String> present = access.get(ServiceInfo.KEY);
                    String value = present.orElse(suspended);
                    if (present.isPresent()) {
                        suspended = null;
                    }
                    if (value == null || present.isPresent() == isListed || !duplicates(value, offer, node.self())) {
                        return false;
                    }
                    if (isListed) {
                        access.set(ServiceInfo.KEY, value);
                        suspended = null;
                    } else {
                        access.delete(ServiceInfo.KEY);
                        suspended = value;
                        // A store keeps the deletion. The next start sets a configured service only if it appears to be
                        // new.
                        node.configure(Collections.singletonMap(ServiceInfo.KEY, null), unchanged -> true);
                    }
                    return true;
                })
                .<Void>mapEmpty()
                .recover(failure -> failure instanceof NotStoredException
                        ? Future.succeededFuture() // the keys are in effect, and offers need no store
                        : Future.failedFuture(failure));
    }

    private static boolean duplicates(String service, OfferKey offer, NodeIdentity self) {
        return ServiceInfo.parse(service)
                .filter(info -> Listing.ofServiceKey(self, info).duplicates(offer.listing(self)))
                .isPresent();
    }

    /** {@return the possible callers that have not confirmed the earlier writes of an offer in time} */
    static Future<Set<NodeIdentity>> confirm(GossipNode node, OfferKey offer, Duration timeout) {
        return node.<Future<Set<NodeIdentity>>>withState(access -> {
                    long version = Math.max(version(access, offer.key()), version(access, ServiceInfo.KEY));
                    Set<NodeIdentity> callers = NodeInternals.of(node)
                            .members()
                            .others(true)
                            .filter(OfferWriter::mayCall)
                            .map(Member::identity)
                            .collect(Collectors.toSet());
                    return callers.isEmpty()
                            ? Future.succeededFuture(Set.of())
                            : node.awaitKnown(version, callers, timeout);
                })
                .compose(waiting -> waiting);
    }

    /** A Rust member lists no offers, and would confirm only when a round happens to choose it. */
    private static boolean mayCall(Member member) {
        return member.isLive() && (member.hasCapabilities() || member.copy().lacksFirstKeys());
    }

    private static long version(ClusterAccess access, String key) {
        return access.getVersioned(access.self(), key)
                .map(VersionedValue::version)
                .orElse(0L);
    }
}
