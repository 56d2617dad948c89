/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

/** How the members of a scenario find each other. */
public enum Seeds {
    /** The address of member 1 is the only seed node. */
    FIRST,
    /** The seed nodes are the addresses at which the initial members first start. */
    ALL,
    /** Name 1 resolves to all running members, as a headless service does in Kubernetes. */
    NAME,
    /** Name 1 is as above, and name 2 resolves to member 1. */
    TWO_NAMES,
    /** The only seed node is a plain node without a cluster manager, which has the number 0. */
    PLAIN_NODE;

    /** {@return the number of DNS names among the seed nodes} */
    public int names() {
        return switch (this) {
            case FIRST, ALL, PLAIN_NODE -> 0;
            case NAME -> 1;
            case TWO_NAMES -> 2;
        };
    }
}
