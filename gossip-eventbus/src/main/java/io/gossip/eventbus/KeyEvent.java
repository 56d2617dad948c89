/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;

/**
 * A change to one key of one member, as {@link ClusterView#onKeys} reports it.
 *
 * @param member the owner of the key
 * @param key the key without the watched prefix; empty if the key equals the prefix
 * @param value the value; empty if the key was deleted
 * @param version the key's version, unsigned
 * @param kind the kind of change
 */
public record KeyEvent(NodeIdentity member, String key, String value, long version, KeyChange.Kind kind) {
    /** {@return whether the key exists after the change; false if it was deleted or has expired} */
    public boolean isSet() {
        return switch (kind) {
            case SET, DELETE_AFTER_TTL -> true;
            case DELETED, EXPIRED -> false;
        };
    }
}
