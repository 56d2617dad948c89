/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.ByteBuffer;
import java.security.KeyPair;
import org.junit.jupiter.api.Test;

class ReplicationMessageAuthenticatorTest {
    private static final ByteBuffer MESSAGE = ByteBuffer.wrap(new byte[] {1, 2, 3});

    private final KeyPair senderKeys = ReplicationMessageAuthenticator.newKeyPair();
    private final KeyPair receiverKeys = ReplicationMessageAuthenticator.newKeyPair();
    private final byte[] senderNonce = ReplicationMessageAuthenticator.newNonce();
    private final byte[] receiverNonce = ReplicationMessageAuthenticator.newNonce();
    private final ReplicationMessageAuthenticator sender = end(senderKeys, receiverKeys, senderNonce, receiverNonce);
    private final ReplicationMessageAuthenticator receiver = end(receiverKeys, senderKeys, receiverNonce, senderNonce);

    private static ReplicationMessageAuthenticator end(KeyPair own, KeyPair peer, byte[] ownNonce, byte[] peerNonce) {
        return new ReplicationMessageAuthenticator(
                own, ReplicationMessageAuthenticator.publicKeyText(peer), ownNonce, ByteBuffer.wrap(peerNonce));
    }

    private static ByteBuffer tagged(ReplicationMessageAuthenticator from) {
        ByteBuffer tag = from.tag(MESSAGE);
        return ByteBuffer.allocate(MESSAGE.remaining() + tag.remaining())
                .put(MESSAGE.duplicate())
                .put(tag)
                .flip();
    }

    private void assertRejected(ByteBuffer tagged) {
        assertThatIllegalArgumentException().isThrownBy(() -> receiver.verify(tagged));
    }

    @Test
    void acceptsEachMessageOnce() {
        ByteBuffer first = tagged(sender);

        assertThat(receiver.verify(first)).isEqualTo(MESSAGE);
        assertThat(receiver.verify(tagged(sender))).isEqualTo(MESSAGE);
        assertRejected(first);
    }

    @Test
    void rejectsAChangedMessage() {
        assertRejected(tagged(sender).put(0, (byte) 9));
    }

    @Test
    void rejectsAMessageWithoutATag() {
        assertRejected(MESSAGE);
    }

    @Test
    void rejectsASenderWithoutTheAnnouncedKey() {
        assertRejected(
                tagged(end(ReplicationMessageAuthenticator.newKeyPair(), receiverKeys, senderNonce, receiverNonce)));
    }

    @Test
    void rejectsAMessageOfAnotherConnection() {
        assertRejected(tagged(end(senderKeys, receiverKeys, senderNonce, ReplicationMessageAuthenticator.newNonce())));
    }

    @Test
    void rejectsItsOwnMessage() {
        assertRejected(tagged(receiver));
    }
}
