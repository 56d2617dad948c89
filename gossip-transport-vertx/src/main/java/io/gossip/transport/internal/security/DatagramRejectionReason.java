/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

/** The reason why the encryption layer dropped a datagram. The names appear in health reports and meters. */
public enum DatagramRejectionReason {
    /** The datagram is not encrypted. */
    PLAIN,
    /** The datagram is encrypted with a secret that this node does not have. */
    UNKNOWN_SECRET,
    /** Authentication failed: the datagram is corrupt, forged or from another cluster. */
    NOT_OPENED,
    /** The datagram was received before, or is too old for the replay window. */
    REPLAYED
}
