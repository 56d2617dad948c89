/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.signature;

import java.util.Locale;

/** What a member signs, and under which key the signature stands. */
public enum SignatureForm {
    /** Covers cluster id, identity and versions beside the keys: it fits no other member, and no later moment. */
    OWN("gossip:signature"),
    /** The convention {@code pubkey_signature} of other systems. Covers keys and values, and nothing else. */
    COMPATIBLE("pubkey_signature");

    private final String key;

    SignatureForm(String key) {
        this.key = key;
    }

    /** {@return the key that holds the signature; users of a node of this form cannot write it} */
    public String key() {
        return key;
    }

    /** {@return its name in settings} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
