/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * An AOT cache of the classes that a member loads. It shortens the start of the roughly one hundred child JVMs in these
 * tests.
 */
final class AotCache {
    private static final Path FILE = make();

    private AotCache() {}

    static String jar() {
        return Objects.requireNonNull(System.getProperty("gossip.jar"), "-Dgossip.jar is not set");
    }

    /** {@return the cache, which is optional and does not exist if it could not be created} */
    static Path file() {
        return FILE;
    }

    private static Path make() {
        // Test JVMs run in parallel, so each has its own file.
        Path file = Path.of(jar() + "-tests-" + ProcessHandle.current().pid() + ".aot");
        file.toFile().deleteOnExit();
        try {
            Files.deleteIfExists(file);
            Process member = new ProcessBuilder(List.of(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-XX:AOTCacheOutput=" + file,
                            "-XX:+UnlockDiagnosticVMOptions",
                            "-XX:-AOTAdapterCaching",
                            "-Xlog:disable",
                            "-jar",
                            jar(),
                            "node",
                            "--gossip-addr=127.0.0.1:0",
                            "--listen-addr=127.0.0.1:0"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            member.getInputStream().read(); // the member prints its addresses once it has started
            member.toHandle().destroy(); // leaves the pipe open for the messages of the JVM
            if (!member.waitFor(GossipProcess.MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                member.destroyForcibly();
            }
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
