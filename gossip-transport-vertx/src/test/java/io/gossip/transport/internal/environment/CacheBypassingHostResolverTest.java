/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CacheBypassingHostResolverTest {
    @Test
    void forgetsANameWhoseCacheEntryHasExpired() throws UnknownHostException {
        CacheBypassingHostResolver resolver = new CacheBypassingHostResolver(null);
        resolver.resolve("127.0.0.1", 0);
        resolver.resolve("127.0.0.2", TimeUnit.SECONDS.toNanos(30));
        resolver.resolve("127.0.0.3", TimeUnit.SECONDS.toNanos(60));

        assertThat(resolver).extracting("lastLookupNanos", MAP).containsOnlyKeys("127.0.0.2", "127.0.0.3");
    }

    @Test
    void consecutiveSpellingsDifferOnlyInCase() {
        String name = "0-gossip.default.svc";

        List<String> spellings = IntStream.range(-60, 67)
                .mapToObj(number -> CacheBypassingHostResolver.respell(name, number))
                .toList();

        assertThat(spellings).doesNotHaveDuplicates().doesNotContain(name).allMatch(name::equalsIgnoreCase);
    }

    @Test
    void respellsNamesWithFewLettersOrNone() {
        assertThat(CacheBypassingHostResolver.respell("n1", 5)).isEqualTo("N1");
        assertThat(CacheBypassingHostResolver.respell("127.1", 5)).isEqualTo("127.1");
    }

    /** Runs {@link #main} in a JVM of its own, because a JVM reads its DNS settings only once. */
    @ParameterizedTest
    @ValueSource(strings = {"dns", "file"})
    void retriesSeeChangesThatTheCacheOfTheJvmHides(String service, @TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-D" + CacheBypassingHostResolver.HOSTS_FILE + "=" + directory.resolve("hosts"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        CacheBypassingHostResolverTest.class.getName(),
                        service)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] args) throws IOException {
        // The cache never expires, so the result does not depend on how long the test takes.
        Security.setProperty("networkaddress.cache.ttl", "-1");
        Security.setProperty("networkaddress.cache.negative.ttl", "-1");
        Path hosts = Path.of(System.getProperty(CacheBypassingHostResolver.HOSTS_FILE));
        boolean isDns = args[0].equals("dns");
        CacheBypassingHostResolver resolver = new CacheBypassingHostResolver(isDns ? null : hosts.toString());
        String growing = names("growing", isDns);

        Files.writeString(hosts, "127.0.0.1 " + growing + "\n# 127.0.0.9 late\n");
        assertThatThrownBy(() -> resolver.resolve("late", 0)).isInstanceOf(UnknownHostException.class);
        assertThatThrownBy(() -> resolver.resolve("late", 1))
                .isInstanceOf(UnknownHostException.class)
                .as("the cause, which the cache drops")
                .hasMessageContaining("hosts file");
        assertThatThrownBy(() -> new CacheBypassingHostResolver(isDns ? null : hosts.toString()).resolve("late", 1))
                .as("a first lookup that meets a cached failure")
                .isExactlyInstanceOf(isDns ? UnknownHostException.class : NoSuchHostException.class)
                .hasMessageContaining("hosts file");
        assertThat(resolver.resolve("growing", 0)).containsExactly(loopback(1));

        Files.writeString(
                hosts, "127.0.0.2 %1$s%n127.0.0.1 %1$s%n127.0.0.3\t%2$s%n".formatted(growing, names("late", isDns)));
        assertThat(resolver.resolve("late", 2)).containsExactly(loopback(3));
        assertThat(resolver.resolve("growing", 2)).containsExactlyInAnyOrder(loopback(1), loopback(2));

        Files.writeString(hosts, "127.0.0.2 " + growing + "\n");
        assertThat(resolver.resolve("growing", 3))
                .as("the name has lost a cached address")
                .containsExactly(loopback(2));

        assertThat(resolver.resolve("growing", TimeUnit.MINUTES.toNanos(1)))
                .as("a routine refresh is an ordinary lookup")
                .containsExactly(loopback(1));
    }

    /** A hosts file stands in for DNS if it lists a name in every spelling. */
    private static String names(String name, boolean isDns) {
        return IntStream.range(0, isDns ? 127 : 0)
                .mapToObj(number -> " " + CacheBypassingHostResolver.respell(name, number))
                .collect(Collectors.joining("", name, ""));
    }

    private static byte[] loopback(int last) {
        return new byte[] {127, 0, 0, (byte) last};
    }
}
