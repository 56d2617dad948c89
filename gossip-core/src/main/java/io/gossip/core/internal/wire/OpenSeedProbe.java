/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.wire.ProtocolVersion;
import java.util.Arrays;
import java.util.List;

/**
 * The datagram with which a member that has a secret tests whether a silent seed node has none. Such a node drops encrypted
 * datagrams, and so looks like a lost host.
 *
 * <p>It is an unencrypted SYN for a cluster that does not exist, which every release and chitchat answer with a rejection. It is a
 * constant, so it reveals nothing. Its cluster id is worded for the receiver's log.
 */
public final class OpenSeedProbe {
    private static final byte[] BYTES = new MessageCodec(0, new IdentityTable())
            .encode(new Envelope(
                    ProtocolVersion.V0,
                    new Message.Syn(Digest.of(List.of()), "(one with a secret, and without plain=send)")));

    private OpenSeedProbe() {}

    /** {@return a new array with the bytes of a probe} */
    public static byte[] bytes() {
        return BYTES.clone();
    }

    /** {@return whether a datagram is a probe} */
    public static boolean matches(byte[] datagram) {
        return Arrays.equals(datagram, BYTES);
    }
}
