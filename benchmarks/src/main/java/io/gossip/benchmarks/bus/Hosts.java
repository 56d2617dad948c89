/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.bus;

import java.util.List;

/** Where members run, numbered from 0. */
interface Hosts {
    /** {@return the address of a host} */
    String host(int i);

    /** {@return a command that runs at a host} */
    List<String> at(int i, List<String> command);

    /** Lets nothing pass between a host and the others, and closes no connection; returns whether that could be done. */
    boolean cut(int i);

    /** Ends a cut; returns whether that could be done. */
    boolean mend(int i);
}
