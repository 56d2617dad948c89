/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.ByteBuffer;
import java.security.KeyPair;
import org.junit.jupiter.api.Test;

class MessageAuthenticatorTest {
    private static final ByteBuffer MESSAGE = ByteBuffer.wrap(new byte[] {1, 2, 3});

    private final KeyPair senderKeys = MessageAuthenticator.newKeyPair();
    private final KeyPair receiverKeys = MessageAuthenticator.newKeyPair();
    private final byte[] senderNonce = MessageAuthenticator.newNonce();
    private final byte[] receiverNonce = MessageAuthenticator.newNonce();
    private final MessageAuthenticator sender = end(senderKeys, receiverKeys, senderNonce, receiverNonce);
    private final MessageAuthenticator receiver = end(receiverKeys, senderKeys, receiverNonce, senderNonce);

    private static MessageAuthenticator end(KeyPair own, KeyPair peer, byte[] ownNonce, byte[] peerNonce) {
        return new MessageAuthenticator(
                own, MessageAuthenticator.publicKeyText(peer), ownNonce, ByteBuffer.wrap(peerNonce));
    }

    private static ByteBuffer tagged(MessageAuthenticator from) {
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
        assertRejected(tagged(end(MessageAuthenticator.newKeyPair(), receiverKeys, senderNonce, receiverNonce)));
    }

    @Test
    void rejectsAMessageOfAnotherConnection() {
        assertRejected(tagged(end(senderKeys, receiverKeys, senderNonce, MessageAuthenticator.newNonce())));
    }

    @Test
    void rejectsItsOwnMessage() {
        assertRejected(tagged(receiver));
    }
}
