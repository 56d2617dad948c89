/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Starts a node in a class loader that has neither implementation of zstd. */
class MissingZstdTest {
    @Test
    void theStartFailsAndNamesTheMissingJar() throws Exception {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("aircompressor") && !entry.contains("zstd-jni")) {
                path.add(Path.of(entry).toUri().toURL());
            }
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            Supplier<?> start = (Supplier<?>) loader.loadClass(FailingStart.class.getName())
                    .getConstructor()
                    .newInstance();

            assertThat((Throwable) start.get())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("io.airlift:aircompressor", "java.io.tmpdir");
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns the failure of a start. */
    public static final class FailingStart implements Supplier<Throwable> {
        @Override
        public Throwable get() {
            Vertx vertx = Vertx.vertx();
            try {
                return Waiting.failure(
                        GossipNode.start(vertx, new GossipNodeOptions().setListenAddress("127.0.0.1:0")));
            } finally {
                Waiting.result(vertx.close());
            }
        }
    }
}
