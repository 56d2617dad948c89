/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster manager under test, with its class path and the few settings that it needs to run on the loopback. */
enum Side {
    GOSSIP("gossip", "gossip-cluster-manager", 0),
    RELEASE("release", "gossip-cluster-manager", 100),
    INFINISPAN("Infinispan", "infinispan-core-jakarta", 200),
    HAZELCAST("Hazelcast", "hazelcast", 300);

    private static final int FIRST_HTTP_PORT = 8_080;
    private static final int FIRST_GOSSIP_PORT = 7_280;
    private static final int FIRST_JGROUPS_PORT = 7_800;
    /** An upper bound for what one entry counts against {@code max-map-bytes}. */
    private static final long MAP_BYTES_PER_ENTRY = 1_500;

    private final String product;
    private final Pattern versionedJar;
    private final int portOffset;

    Side(String product, String artifact, int portOffset) {
        this.product = product;
        this.versionedJar = Pattern.compile(artifact + "-(\\d.*)\\.jar");
        this.portOffset = portOffset;
    }

    static Side withId(String id) {
        return Arrays.stream(values())
                .filter(side -> side.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown side '" + id + "'"));
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether this is another project's product. */
    boolean isPeer() {
        return this == INFINISPAN || this == HAZELCAST;
    }

    /** Returns the HTTP port of a member. The sides have different ports, so that they can run at the same time. */
    int httpPort(int index) {
        return FIRST_HTTP_PORT + portOffset + index;
    }

    boolean isBuilt() {
        return Files.exists(libraries().resolve("complete"));
    }

    /** Returns the product's name, and its version if it was built. */
    String title() throws IOException {
        if (!isBuilt()) {
            return product;
        }
        try (Stream<Path> jars = Files.list(libraries())) {
            return jars.map(jar -> versionedJar.matcher(jar.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(jar -> product + " " + jar.group(1))
                    .findFirst()
                    .orElse(product);
        }
    }

    /** Returns the members' Java installation. Infinispan 14 does not start on this one, so the script names a JDK 17. */
    String javaHome() {
        return System.getProperty(this == INFINISPAN ? "benchmark.infinispan.java.home" : "java.home");
    }

    String classPath() {
        Path classes = this == INFINISPAN ? libraries().resolve("classes") : BenchmarkPaths.CLASSES;
        return classes + File.pathSeparator + libraries().resolve("*");
    }

    /** Returns the system properties of the member with this index, as arguments of the JVM. */
    List<String> properties(int index, int seedIndex, RunSettings settings) {
        return switch (this) {
            case GOSSIP, RELEASE -> gossipProperties(index, seedIndex, settings);
            // JGroups tries only a few ports after its first one.
            case INFINISPAN ->
                List.of(
                        "-Djgroups.bind.address=" + SessionServer.HOST,
                        "-Djgroups.bind.port=" + (FIRST_JGROUPS_PORT + index));
            case HAZELCAST ->
                List.of(
                        "-Dvertx.hazelcast.config=" + BenchmarkPaths.HAZELCAST_CONFIG,
                        "-Dbenchmark.lite=" + settings.isWorker(index - seedIndex));
        };
    }

    private List<String> gossipProperties(int index, int seedIndex, RunSettings settings) {
        List<String> properties = new ArrayList<>();
        properties.add("-Dgossip.gossip-addr=" + SessionServer.HOST + ":" + (FIRST_GOSSIP_PORT + portOffset + index));
        if (index != seedIndex) {
            properties.add("-Dgossip.seed=" + SessionServer.HOST + ":" + (FIRST_GOSSIP_PORT + portOffset + seedIndex));
        }
        if (settings.isWorker(index - seedIndex)) {
            properties.add("-Dgossip.lite-member=true");
        }
        // The default limit, a quarter of the heap, stays wherever the entries fit into it.
        long mapBytes = settings.entries() * MAP_BYTES_PER_ENTRY;
        if (mapBytes > settings.heapBytes() / 4) {
            properties.add("-Dgossip.max-map-bytes=" + mapBytes);
        }
        return properties;
    }

    private Path libraries() {
        return BenchmarkPaths.WORK.resolve(id());
    }
}
