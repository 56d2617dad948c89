/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.wire.ProtocolVersion;
import java.util.Arrays;
import java.util.List;

/**
 * The datagram with which a member that has a secret tests whether a silent seed node has another one, or none. Such a node drops
 * the member's handshakes, and so looks like a lost host.
 *
 * <p>It is an unencrypted SYN for a cluster that does not exist. An open member responds with a rejection, as chitchat does, and a
 * member with a secret responds under that secret. The probe is a constant, so it reveals nothing, and it is longer than either
 * response, so a forged one amplifies no traffic. Its cluster id is worded for the receiver's log.
 */
public final class SecretProbe {
    private static final String CLUSTER_ID =
            "(one with a secret and without plain=send, whose new member probes its seeds)";
    private static final byte[] BYTES = new MessageCodec(0, new IdentityTable())
            .encode(new Envelope(ProtocolVersion.V0, new Message.Syn(Digest.of(List.of()), CLUSTER_ID)));

    private SecretProbe() {}

    /** {@return a new array with the bytes of a probe} */
    public static byte[] bytes() {
        return BYTES.clone();
    }

    /** {@return whether a datagram is a probe} */
    public static boolean matches(byte[] datagram) {
        return Arrays.equals(datagram, BYTES);
    }
}
