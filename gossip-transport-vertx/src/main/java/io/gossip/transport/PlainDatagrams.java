/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import java.util.Locale;

/**
 * The policy of a node for unencrypted traffic. The permissive policies let a running cluster enable or disable
 * encryption member by member.
 */
public enum PlainDatagrams {
    /** Encrypts outgoing traffic and rejects unencrypted traffic, so that only members with the secret can join. */
    REFUSE,
    /** Encrypts outgoing traffic, and accepts both encrypted and unencrypted traffic. */
    ACCEPT,
    /**
     * Sends and accepts unencrypted traffic, so that anyone can join, as Rust members need. It needs no secret file.
     * With one, encrypted traffic is accepted too.
     */
    SEND;

    /** {@return the name of this policy in settings and in JSON} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
