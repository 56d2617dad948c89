/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cli.console.CommandException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.SubmissionPublisher;
import org.junit.jupiter.api.Test;

class ResponseBodyTest {
    @Test
    void failsWhenTheSenderFallsSilent() {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        try (SubmissionPublisher<List<ByteBuffer>> sender = new SubmissionPublisher<>(Runnable::run, 1);
                ResponseBody body = new ResponseBody(sender, NodeUrl.parse("127.0.0.1:1"), Duration.ofMillis(10))) {
            sender.submit(List.of(ByteBuffer.allocate(3)));

            assertThatThrownBy(() -> body.copyTo(Channels.newChannel(copy), Long.MAX_VALUE))
                    .isInstanceOf(CommandException.class)
                    .hasMessageContaining("after 3 bytes: nothing has arrived");
            assertThat(copy.size()).isEqualTo(3);
        }
    }
}
