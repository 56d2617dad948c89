/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import java.util.List;

/** The network in which the members of a test run. */
interface MemberNetwork {
    /** The machine's own loopback, where every member takes free ports. */
    MemberNetwork LOOPBACK = new MemberNetwork() {
        @Override
        public List<String> commandPrefix() {
            return List.of();
        }

        @Override
        public String listenAddress(int member) {
            return "127.0.0.1:0";
        }

        @Override
        public int peerPort() {
            return 0;
        }
    };

    /** Returns the words that precede a command in order to run it in this network. */
    List<String> commandPrefix();

    /** Returns the gossip address for the member with this number, counted from 1. */
    String listenAddress(int member);

    int peerPort();
}
