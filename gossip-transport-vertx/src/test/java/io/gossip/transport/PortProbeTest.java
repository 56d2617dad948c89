/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.environment.PortProbeDatagram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a running member treats the datagram that probes its gossip port. */
class PortProbeTest {
    private static final GossipAddress LOOPBACK = GossipAddress.parse("127.0.0.1:0");

    private final NodeFixture fixture = new NodeFixture(new UdpTransport(), LOOPBACK);
    private final Logger logger = Logger.getLogger(GossipNode.class.getName());
    private final @Nullable Level originalLevel = logger.getLevel();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Handler recorder = new StreamHandler() {
        @Override
        public synchronized void publish(LogRecord record) {
            warnings.add(record.getMessage());
        }
    };

    @BeforeEach
    void recordWarnings() {
        logger.setLevel(Level.WARNING);
        logger.addHandler(recorder);
    }

    @AfterEach
    void close() {
        logger.removeHandler(recorder);
        logger.setLevel(originalLevel);
        fixture.close();
    }

    @Test
    void probeIsOneZeroByte() {
        assertThat(PortProbeDatagram.bytes()).containsExactly(0);
        assertThat(PortProbeDatagram.matches(new byte[] {0})).isTrue();
        assertThat(PortProbeDatagram.matches(new byte[] {})).isFalse();
        assertThat(PortProbeDatagram.matches(new byte[] {1})).isFalse();
        assertThat(PortProbeDatagram.matches(new byte[] {0, 0})).isFalse();
    }

    /** Without a plaintext policy, the member has no secret. */
    @ParameterizedTest
    @CsvSource({", BAD_MAGIC", "REFUSE, PLAIN", "ACCEPT, BAD_MAGIC", "SEND, BAD_MAGIC"})
    void neitherCountsNorLogsAProbe(@Nullable PlainDatagrams plain, String code, @TempDir Path directory)
            throws IOException {
        GossipNodeOptions options = fixture.options("probed");
        if (plain != null) {
            Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef0123456789abcdef\n");
            options.setSecretFile(secret.toString()).setPlain(plain);
        }
        GossipNode node = fixture.start(options);
        RecordingSocket peer = RecordingSocket.open(fixture.vertx, new UdpTransport(), LOOPBACK);

        Waiting.result(peer.send(PortProbeDatagram.bytes(), node.listenAddress()));
        // The loopback keeps the order, so the rejection of this datagram shows that the probe has been handled.
        Waiting.result(peer.send(new byte[10], node.listenAddress()));
        Waiting.until(() -> warnings.stream().anyMatch(line -> line.contains("rejected a datagram")), () -> warnings);

        assertThat(warnings)
                .filteredOn(line -> line.contains(peer.address().toString()))
                .singleElement()
                .asString()
                .contains("rejected a datagram of 10 bytes");
        assertThat(rejections(node)).isEqualTo(Map.of(code, 1L));
    }

    /** Returns the counts of the engine and of the encryption that are not zero. */
    private static Map<String, Long> rejections(GossipNode node) {
        Map<String, Long> counts = new HashMap<>();
        Waiting.result(node.stats()).refused().forEach((error, count) -> counts.put(error.name(), count));
        counts.putAll(node.health().refused());
        counts.values().removeIf(count -> count == 0);
        return counts;
    }
}
