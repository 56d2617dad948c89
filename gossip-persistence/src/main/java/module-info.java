/* SPDX-License-Identifier: Apache-2.0 */
/** A file-based store that keeps a member's keys and peers across restarts. */
module io.gossip.persistence {
    requires transitive io.gossip.transport;
    requires tools.jackson.core;

    exports io.gossip.persistence;

    provides io.gossip.transport.internal.persistence.MemberLogProvider with
            io.gossip.persistence.internal.MemberLogs;
}
