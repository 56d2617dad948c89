/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.keys;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.internal.text.Zones;
import io.gossip.core.state.KeyChange;
import java.util.List;

/** The keys that the library itself writes. Rust members replicate them like any other key. */
public final class ReservedKeys {
    /** The prefix of every reserved key. */
    public static final String PREFIX = "gossip:";

    /** The lifecycle state that a member announces: {@link #LEAVING}, or absent. */
    public static final String STATE = PREFIX + "state";

    /** The address of a member's HTTP server: {@code host:port}, or {@code https://host:port} with TLS. */
    public static final String HTTP = PREFIX + "http";

    /** The address of an HTTP server whose default port was in use, in the same form. Only the member's own host can reach it. */
    public static final String HTTP_SPARE = HTTP + "-spare";

    /** The UDP ports of the seeds on its host at which a member answers beside its own address, separated by spaces. */
    public static final String SEED_PORTS = PREFIX + "seed-ports";

    /** The protocol versions that a member supports, as comma-separated numbers. */
    public static final String PROTOCOL = PREFIX + "protocol";

    /** The first key of a member whose initial keys can arrive in parts. It is empty, and never changes. See {@link InitialKeys}. */
    public static final String INITIAL_KEYS = PREFIX + "initial-keys";

    /** The failure domain of a member, such as an availability zone. Absent if the member has none. */
    public static final String ZONE = Zones.KEY;

    /** The settings with which a member receives direct messages. */
    public static final String MESSAGES = PREFIX + "messages";

    /** The TCP port of a member's life line (its liveness connection), on the host of its gossip address. */
    public static final String LIFE_LINE = PREFIX + "life-line";

    /** The TCP peer port of a member that has one but no {@link #LIFE_LINE}. */
    public static final String PEER_PORT = PREFIX + "peer-port";

    /**
     * The TCP port on which a member also accepts datagrams. It is not a word in {@link #CAN}, because modules rewrite that key, and
     * this one must precede every entry that needs the tunnel.
     */
    public static final String TUNNEL = PREFIX + "tunnel";

    /** The members whose processes a member has recently seen end, one identity per line. */
    public static final String GONE = PREFIX + "gone";

    /** The neighbours whose hosts have just stopped responding to a member, one identity per line. They may still be running. */
    public static final String SILENT = PREFIX + "silent";

    /** The time for which members have been dead, one member per line. It is written for those that join later. */
    public static final String DEAD = PREFIX + "dead";

    /** The comma-separated capabilities that a member has beyond chitchat's. See {@link GossipConfig#abilities()}. */
    public static final String CAN = PREFIX + "can";

    /**
     * The comma-separated names of a member's secrets, starting with the one that encrypts. They are followed by
     * {@code plain=accept} if the member accepts plaintext datagrams, or {@code plain=send} if it sends them. The key
     * is absent if the member encrypts nothing.
     */
    public static final String SECRETS = PREFIX + "secrets";

    /**
     * The comma-separated serial numbers of the TLS certificates that are derived from a member's secrets for its key.
     */
    public static final String CERTIFICATES = PREFIX + "certificates";

    /** The value of {@link #STATE} while a member leaves gracefully. */
    public static final String LEAVING = "leaving";

    /** A member's address on the clustered event bus, and the prefix of the keys that hold its subscriptions. */
    public static final String BUS = PREFIX + "bus";

    /** Present, with an empty value, at a lite member. It is written at the start, and never changes. */
    public static final String LITE = PREFIX + "lite";

    /** Replaces {@link #BUS} at a lite member, which has no replica of the maps. */
    public static final String BUS_LITE = BUS + "-lite";

    /** The TCP port of a member's Raft traffic, followed by a space, its Raft group and its role in that group. */
    public static final String GROUP = PREFIX + "group";

    /** Replaces {@link #GROUP} at a lite member, which never votes. */
    public static final String GROUP_CLIENT = GROUP + "-client";

    /** The voters of the last Raft group in memory in which a member has voted. It stays when the member leaves. */
    public static final String GROUP_VOTERS = GROUP + "-voters";

    /** The prefix of a member's state for each cluster singleton that it has deployed. The name of the singleton follows. */
    public static final String SINGLETONS = PREFIX + "singleton/";

    /** The prefix of a member's listed offers. The name of the service and its port follow. */
    public static final String OFFERS = PREFIX + "service/";

    /** The states of a member's unlisted offers. */
    public static final String OFFER_STATES = PREFIX + "offer/states";

    /**
     * The prefix of map entries, including web sessions. No member writes them, but a dead member of 0.9.0 may still be listed with
     * them, so they stay secret.
     */
    public static final String MAPS = PREFIX + "map/";

    private ReservedKeys() {}

    /** Returns whether a key is reserved, so that applications cannot write it. */
    public static boolean isReserved(String key) {
        return key.startsWith(PREFIX);
    }

    /** Returns whether any of the changes concerns a reserved key. */
    public static boolean anyIn(List<KeyChange> changes) {
        for (KeyChange change : changes) {
            if (isReserved(change.key())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether only the cluster manager may read a key. Code that displays, publishes or logs keys must omit
     * these for every caller. The increase of their owner's version may be visible.
     */
    public static boolean isSecret(String key) {
        return key.startsWith(BUS) || key.startsWith(MAPS);
    }
}
