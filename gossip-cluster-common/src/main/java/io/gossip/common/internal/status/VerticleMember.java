/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Optional;

/**
 * The member that a {@code GossipVerticle} runs, for the test kit, which does not depend on the verticles. Thread-safe.
 *
 * @param firstView completes when the member knows its cluster, or runs alone
 */
public record VerticleMember(GossipNode node, Future<?> firstView) implements Shareable {
    private static final String KEY = "first";

    /** {@return the member of the first verticle that was deployed in a Vert.x instance; empty if it has stopped} */
    public static Optional<VerticleMember> of(Vertx vertx) {
        return Optional.ofNullable(members(vertx).get(KEY));
    }

    /** Makes this member known, unless another one is. */
    public void register(Vertx vertx) {
        members(vertx).putIfAbsent(KEY, this);
    }

    /** Undoes {@link #register}. */
    public void unregister(Vertx vertx) {
        members(vertx).removeIfPresent(KEY, this);
    }

    private static LocalMap<String, VerticleMember> members(Vertx vertx) {
        return vertx.sharedData().getLocalMap(VerticleMember.class.getName());
    }
}
