/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.signature;

import java.util.List;
import java.util.Optional;

/**
 * How a node signs, if it has a key, and what it asks of the state of others.
 *
 * @param form the one that it writes, and the only one that it reads
 * @param trustedSigners whose state it believes; empty for everybody's, signed or not
 */
public record SignatureRules(SignatureForm form, List<TrustedSigner> trustedSigners) {
    /** All state is believed. */
    public static final SignatureRules DEFAULT = new SignatureRules(SignatureForm.OWN, List.of());

    /** Copies the list. */
    public SignatureRules {
        trustedSigners = List.copyOf(trustedSigners);
    }

    /** {@return whether only signed state is believed} */
    public boolean areRequired() {
        return !trustedSigners.isEmpty();
    }

    /** {@return the signer with a {@linkplain TrustedSigner#publicKey public key}, if it may sign for a node id} */
    public Optional<TrustedSigner> signer(String publicKey, String nodeId) {
        return trustedSigners.stream()
                .filter(signer -> signer.publicKey().equals(publicKey))
                .filter(signer -> signer.nodeId().orElse(nodeId).equals(nodeId))
                .findFirst();
    }
}
