/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ReadyPublication;

/**
 * The local event bus addresses of one {@code GossipVerticle}.
 *
 * @param prefix the common prefix of the addresses, which must be unique among the verticles of a Vert.x instance
 */
public record GossipAddresses(String prefix) {
    /** The default address prefix. */
    public static final String DEFAULT_PREFIX = "gossip";

    /** The prefix of a cluster manager's admin server. */
    public static final String ADMIN_PREFIX = "gossip:admin";

    /**
     * Validates the prefix.
     *
     * @throws IllegalArgumentException if the prefix is blank
     */
    public GossipAddresses {
        if (prefix.isBlank()) {
            throw new IllegalArgumentException(
                    "addressPrefix must not be blank; the default is '" + DEFAULT_PREFIX + "'");
        }
    }

    /** {@return whether the member uses the event bus} That of an admin server does not, because it runs before the bus starts. */
    public boolean isOnBus() {
        return !prefix.equals(ADMIN_PREFIX);
    }

    /** {@return the address of each {@link MembersPublication}, by default {@code gossip.members}} */
    public String members() {
        return prefix + ".members";
    }

    /** {@return the address of each {@link KeysPublication}, by default {@code gossip.keys}} */
    public String keys() {
        return prefix + ".keys";
    }

    /** {@return the address of each {@link ReadyPublication}, by default {@code gossip.ready}} */
    public String ready() {
        return prefix + ".ready";
    }

    /** {@return the address of each {@link ReadyPublication} as JSON, by default {@code gossip.ready.json}} */
    public String readyJson() {
        return ready() + ".json";
    }

    /** {@return the address for requests, by default {@code gossip.service}} */
    public String service() {
        return prefix + ".service";
    }

    /** {@return the address of each {@link MembersPublication} as JSON, by default {@code gossip.members.json}} */
    public String membersJson() {
        return members() + ".json";
    }

    /** {@return the address of each {@link KeysPublication} as JSON, by default {@code gossip.keys.json}} */
    public String keysJson() {
        return keys() + ".json";
    }
}
