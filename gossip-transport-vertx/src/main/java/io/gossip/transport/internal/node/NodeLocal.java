/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import java.util.function.Supplier;

/**
 * The key of an object that a class keeps for each node, as {@link ThreadLocal} is for each thread. It is a private constant of that class.
 * All others must ask the class, so the dependency shows in their imports.
 *
 * @param <T> must be thread-safe
 */
public final class NodeLocal<T> {
    final Supplier<T> initial;

    public NodeLocal(Supplier<T> initial) {
        this.initial = initial;
    }
}
