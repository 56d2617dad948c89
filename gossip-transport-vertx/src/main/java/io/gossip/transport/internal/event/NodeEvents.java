/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.PrefixListeners;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.transport.internal.logging.RateLimitedLog;
import java.time.Duration;
import java.util.List;

/** Everything in a node to which the application and the other modules can listen. */
public final class NodeEvents {
    /** The event of the topics that carry no value. */
    public enum Signal {
        RAISED
    }

    /** The changes of the member table. They precede the {@link #changes} that caused them. */
    public final Topic<List<MemberEvent>> members;

    /** The events of one step of the engine. */
    public final Topic<List<ClusterEvent>> changes;

    public final Topic<List<NodeSnapshot>> liveNodes;

    /** Raised when the node is far behind. */
    public final Topic<Signal> catchUp;

    /** The duration of each round. */
    public final Topic<Duration> rounds;

    /** Raised when the pause of a member has changed. */
    public final Topic<Signal> pauses;

    /** Raised after each datagram and round, which may have ended a refill. */
    public final Topic<Signal> refills;

    private final Topic<ClusterEvent> keys;
    private final PrefixListeners prefixes;

    public NodeEvents(RateLimitedLog log) {
        members = new Topic<>("observer", log);
        changes = new Topic<>("change handler or observer", log);
        liveNodes = new Topic<>("live nodes handler", log);
        catchUp = new Topic<>("catch-up handler", log);
        rounds = new Topic<>("round observer", log);
        pauses = new Topic<>("observer", log);
        refills = new Topic<>("observer", log);
        keys = new Topic<>("key listener", log);
        // PrefixListeners catches exceptions per listener. An Error in one listener skips the others for this event.
        prefixes = new PrefixListeners(keys::failed);
        keys.setHandler(prefixes::dispatch);
    }

    /** Adds a listener for keys, and returns the action that removes it. Call it on the node's context. */
    public Runnable subscribe(String prefix, PrefixListeners.KeyListener listener) {
        return prefixes.subscribe(prefix, listener)::close;
    }

    /** Publishes the events of a step, first as a whole, and then to the listeners for keys. */
    public void changed(List<ClusterEvent> events) {
        changes.publish(events);
        events.forEach(keys::publish);
    }
}
