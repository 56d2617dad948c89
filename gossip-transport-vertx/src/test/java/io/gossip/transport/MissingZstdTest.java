/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Starts a node in a class loader that lacks the zstd library. */
class MissingZstdTest {
    @Test
    void aNodeStartsAndRejectsAZstdBlockWithTheCause() throws Exception {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("aircompressor")) {
                path.add(Path.of(entry).toUri().toURL());
            }
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            Supplier<?> rejection = (Supplier<?>)
                    loader.loadClass(Rejection.class.getName()).getConstructor().newInstance();

            assertThat((String) rejection.get()).contains("ZSTD_UNAVAILABLE", "io.airlift.compress.zstd");
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Starts a node, and returns the result of decoding an ACK with one zstd block. */
    public static final class Rejection implements Supplier<String> {
        @Override
        public String get() {
            Vertx vertx = Vertx.vertx();
            try {
                Waiting.result(GossipNode.start(vertx, new GossipNodeOptions().setListenAddress("127.0.0.1:0")));
                byte[] ack = HexFormat.of().parseHex("53b00002" + "010900" + "28b52ffd2000010000" + "00");
                return new MessageCodec(1 << 16, new IdentityTable())
                        .decode(ack)
                        .toString();
            } finally {
                Waiting.result(vertx.close());
            }
        }
    }
}
