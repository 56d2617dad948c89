/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.eventbus.GossipOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageNodeOptionsTest {
    @Test
    void addressConstructorUsesDefaultTlsFiles() {
        MessageNodeOptions options = new MessageNodeOptions(
                MessageNodeOptions.makeAddress(1, 0),
                MessageNodeOptions.makeAddress(1, 1),
                "one",
                List.of(MessageNodeOptions.makeAddress(2, 1)));

        assertThat(options.messaging().getListenAddress()).isEqualTo("127.0.0.1:11010");
        assertThat(options.messaging().getTls()).isEqualTo(MessagingTls.DEFAULT);
        assertThat(options.gossip().getNode().getListenAddress()).isEqualTo("127.0.0.1:11011");
        assertThat(options.gossip().getNode().getNodeId()).isEqualTo("one");
        assertThat(options.gossip().getNode().getSeedNodes()).containsExactly("127.0.0.1:11021");
        assertThatThrownBy(() -> MessageNodeOptions.makeAddress(1, 10)).hasMessageContaining("index 0 to 9");
    }

    @Test
    void equalsByValueAfterJsonRoundTrip() {
        MessageNodeOptions options = new MessageNodeOptions(
                new GossipOptions().setAddressPrefix("other"), new MessagingOptions().setMaxPayloadBytes(7));

        assertThat(MessageNodeOptions.fromJson(options.toJson()))
                .isEqualTo(options)
                .hasSameHashCodeAs(options);
        assertThat(new MessageNodeOptions(options.gossip(), new MessagingOptions()))
                .isNotEqualTo(options);
        assertThat(new MessageNodeOptions(new GossipOptions(), options.messaging()))
                .isNotEqualTo(options);
    }

    @Test
    void aGroupHasANodeAddressAndAGossipAddress() {
        assertThat(MessageNodeOptions.nodeAddress(1)).isEqualTo("127.0.0.1:11010");
        assertThat(MessageNodeOptions.gossipAddress(1)).isEqualTo("127.0.0.1:11011");
    }
}
