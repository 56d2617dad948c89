/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.signature;

import java.util.Locale;

/** The format of a signature: what it covers, and the key under which it is stored. */
public enum SignatureForm {
    /**
     * Covers the cluster id, identity and versions as well as the keys, so it cannot be replayed for another member or
     * version.
     */
    OWN("gossip:signature"),
    /** The {@code pubkey_signature} convention of other systems. It covers only keys and values. */
    COMPATIBLE("pubkey_signature");

    private final String key;

    SignatureForm(String key) {
        this.key = key;
    }

    /** {@return the key that holds the signature} Applications cannot write this key on a node that uses this form. */
    public String key() {
        return key;
    }

    /** {@return the name in settings} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
