/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

/** Why a datagram was dropped before anybody read it. */
public enum DatagramRejection {
    /** It is not sealed. */
    PLAIN,
    /** It is sealed with a secret that we do not have. */
    UNKNOWN_SECRET,
    /** It does not open: it is damaged or forged, or of another cluster. */
    NOT_OPENED,
    /** It came before, or is too old to tell. */
    REPLAYED
}
