/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.transport.GossipNodeOptions;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster manager on a class path with the real Vert.x 4.5, which the build has copied, and with imitations of other versions. */
class UnsupportedVertxIT {
    private static final String MESSAGE = "requires Vert.x 5.0.0 or later, but the class path has Vert.x 4.5.";

    @Test
    void bothConstructorsNameTheRequiredVersion() throws IOException, ReflectiveOperationException {
        try (URLClassLoader loader = withVertx4()) {
            Class<?> manager = loader.loadClass(GossipClusterManager.class.getName());
            Class<?> options = loader.loadClass(GossipNodeOptions.class.getName());
            Object defaults = options.getConstructor().newInstance();

            assertThatThrownBy(() -> manager.getConstructor().newInstance())
                    .cause()
                    .hasMessageContaining(MESSAGE);
            assertThatThrownBy(() -> manager.getConstructor(options).newInstance(defaults))
                    .cause()
                    .hasMessageContaining(MESSAGE);
        }
    }

    @Test
    void aReleaseCandidateIsNamed(@TempDir Path directory) throws IOException {
        Path folder = Files.createDirectories(directory.resolve("META-INF/vertx"));
        Files.writeString(folder.resolve("vertx-version.txt"), "5.0.0.CR2\n");

        try (URLClassLoader loader =
                new URLClassLoader(classPath(directory.toFile(), name -> true), ClassLoader.getPlatformClassLoader())) {
            assertRejected(loader, "requires Vert.x 5.0.0 or later, but the class path has Vert.x 5.0.0.CR2.");
        }
    }

    @Test
    void aNettyWithoutTheClassesOfItsVersion42IsNamed(@TempDir Path empty) throws IOException {
        URL[] urls = classPath(empty.toFile(), name -> true);
        try (URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.startsWith("io.netty.channel.Io")) {
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }
        }) {
            assertRejected(loader, "require Netty 4.2 or later, but the class path has Netty 4.");
        }
    }

    private static void assertRejected(ClassLoader loader, String message) {
        assertThatThrownBy(() -> loader.loadClass(GossipClusterManager.class.getName())
                        .getConstructor()
                        .newInstance())
                .cause()
                .hasMessageContaining(message);
    }

    private static URLClassLoader withVertx4() throws IOException {
        File old = new File("target/unsupported-vertx/vertx-core.jar");
        assertThat(old).exists();
        return new URLClassLoader(
                classPath(old, name -> !name.startsWith("vertx-")), ClassLoader.getPlatformClassLoader());
    }

    /** {@return one entry, followed by those of this JVM whose file names match} */
    private static URL[] classPath(File first, Predicate<String> names) throws IOException {
        List<URL> urls = new ArrayList<>(List.of(first.toURI().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            File file = new File(entry);
            if (names.test(file.getName())) {
                urls.add(file.toURI().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }
}
