/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import java.util.List;

/** The hosts on which members run, numbered from 0. */
interface HostNetwork {
    /** {@return the address of a host} */
    String host(int i);

    /** {@return the command, wrapped so that it runs on a host} */
    List<String> at(int i, List<String> command);

    /**
     * Drops all packets between a host and the others without closing connections, and returns whether that succeeded.
     */
    boolean partition(int i);

    /** Heals a partition, and returns whether that succeeded. */
    boolean heal(int i);
}
