/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.signedstate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeState;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/** Builds the bytes that are signed, as specified in docs/internals/protocol.md. */
final class SignedPayloadBuilder {
    /**
     * A byte that never occurs in UTF-8, so that no payload of this library's format is valid in the compatible one.
     */
    private static final int MARK = 0xff;

    private SignedPayloadBuilder() {}

    /** {@return the entries that a signature covers: the visible ones up to a version except its own, in key order} */
    static List<KeyMutation> covered(NodeState node, SignatureForm form, long version) {
        return node.visible("").stream()
                .filter(entry -> !entry.key().equals(form.key()) && Long.compareUnsigned(entry.version(), version) <= 0)
                .toList();
    }

    /** Returns the payload. {@code version} is the version of the signature's own entry. */
    static byte[] of(GossipConfig config, NodeIdentity owner, long version, List<KeyMutation> entries) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        switch (config.signatures().form()) {
            case OWN -> {
                text.write(MARK);
                text.writeBytes("gossip signed state 1".getBytes(UTF_8));
                text.writeBytes(hash(config.clusterId(), owner, version, entries));
            }
            case COMPATIBLE ->
                entries.forEach(entry -> text.writeBytes((entry.key() + '\0' + entry.value() + '\0').getBytes(UTF_8)));
        }
        return text.toByteArray();
    }

    private static byte[] hash(String clusterId, NodeIdentity owner, long version, List<KeyMutation> entries) {
        MessageDigest hash = sha256();
        add(hash, clusterId.getBytes(UTF_8));
        add(hash, owner.nodeId().getBytes(UTF_8));
        add(hash, owner.generation());
        add(hash, owner.gossipAddress().ip());
        add(hash, owner.gossipAddress().port());
        add(hash, version);
        for (KeyMutation entry : entries) {
            add(hash, entry.key().getBytes(UTF_8));
            add(hash, entry.value().getBytes(UTF_8));
            add(hash, entry.version());
            add(hash, entry.status() == EntryStatus.SET ? 0 : 1);
        }
        return hash.digest();
    }

    private static void add(MessageDigest hash, byte[] bytes) {
        add(hash, bytes.length);
        hash.update(bytes);
    }

    private static void add(MessageDigest hash, long number) {
        hash.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(
                    "this Java runtime lacks SHA-256; use a full JDK, and check its security providers", e);
        }
    }
}
