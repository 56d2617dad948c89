/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

/** The purpose of a port. Firewall rules name this instead of a number, because members choose free ports by default. */
public enum Service {
    /** Any UDP port. */
    GOSSIP,
    /** The TCP peer port of a node. */
    PEER,
    /** A TCP server of Vert.x, such as that of the event bus. */
    SERVER
}
