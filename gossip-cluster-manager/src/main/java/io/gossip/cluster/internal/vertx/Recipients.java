/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import java.util.Set;

/** What the connections of the event bus know about other members, by Vert.x node id. Thread-safe. */
public interface Recipients {
    /** {@return whether {@code keep-messages} applies} It ceases to when this member begins to close. */
    boolean keepsMessages();

    /** {@return whether a new connection waits for the one that it replaces} With {@code node-left-delay=0}, no member is waited for. */
    boolean keepsOrder();

    /** {@return whether {@code getNodes()} lists a member} */
    boolean isListed(String nodeId);

    /** {@return a view of the members that were declared dead, and whose messages are kept} One that is gone is unlisted first. */
    Set<String> silent();

    /** {@return whether a member has been silent since this one began to close} The bus learns only later that its consumers are gone. */
    boolean isGivenUp(String nodeId);

    /** {@return a view of the paused members} */
    Set<String> paused();

    /** {@return a view of the members whose keys are arriving again, so that some of their consumers may no longer exist} */
    Set<String> refilling();

    /** {@return a view of the members whose offers of an address are not ready} */
    UnreadyConsumers unready();

    /** Calls an observer on any thread after a member was unlisted, or {@link #silent} or {@link #keepsMessages} has changed. Returns the action that removes it. */
    Runnable observe(Runnable observer);
}
