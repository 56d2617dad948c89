/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.signature;

import java.util.List;
import java.util.Optional;

/**
 * The settings for signing the local state and for verifying the state of other members.
 *
 * @param form the format that this node writes, and the only one that it accepts
 * @param trustedSigners the signers whose state is accepted, or an empty list to accept all state, signed or not
 */
public record SignatureRules(SignatureForm form, List<TrustedSigner> trustedSigners) {
    /** The default settings, which accept all state. */
    public static final SignatureRules DEFAULT = new SignatureRules(SignatureForm.OWN, List.of());

    /** Copies the list. */
    public SignatureRules {
        trustedSigners = List.copyOf(trustedSigners);
    }

    /** {@return whether only signed state is accepted} */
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
