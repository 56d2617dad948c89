/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names with the JDK, and gets fresh results for retries without changing the JVM's DNS cache settings.
 *
 * <p>By default the JVM caches a result for 30 s and a failure for 10 s. A member that is alone retries its seed names
 * after 1 s, 2 s, 4 s and so on, and would get the cached result each time. The cache settings belong to the
 * application. But the cache is keyed by the exact spelling, whereas DNS ignores case (RFC 4343). A retry therefore
 * asks for the name with some letters in the other case, and its answer replaces the cached one, whose addresses may
 * have passed to another cluster. The configured spelling is asked for if that fails, and whenever its cache entry has
 * expired, so a name service that does distinguish case is still heard every 40 s. The JDK's own hosts file
 * ({@code -Djdk.net.hosts.file}) is such a service, so a retry reads that file directly.
 *
 * <p><b>Threads:</b> thread-safe. Lookups block.
 */
final class CacheBypassingHostResolver {
    /** The system property that makes the JDK use a file as its only name service. */
    static final String HOSTS_FILE = "jdk.net.hosts.file";

    /** The JVM's default for {@code networkaddress.cache.ttl}, and 10 s for the lookup that filled the cache. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(40);

    /** Allows 127 other spellings, which bounds the entries that one name adds to the JVM's cache. */
    private static final int MAX_VARIED_LETTERS = 7;

    /** Shared by all nodes of the JVM, as its cache is. */
    private static final AtomicInteger SPELLINGS = new AtomicInteger();

    /** When each name in the JVM's cache was asked for in its own spelling. A seed source may supply ever new names. */
    private final Map<String, Long> lastLookupNanos = new ConcurrentHashMap<>();

    private final @Nullable String hostsFile;

    /** {@code hostsFile} is the value of {@link #HOSTS_FILE}. */
    CacheBypassingHostResolver(@Nullable String hostsFile) {
        this.hostsFile = hostsFile;
    }

    /**
     * {@return all addresses of the host, at least one}
     *
     * @throws NoSuchHostException only if the JDK's own hosts file lacks the name
     */
    List<byte[]> resolve(String host, long nowNanos) throws UnknownHostException {
        try {
            return bytes(addresses(host, nowNanos));
        } catch (UnknownHostException failure) {
            throw hostsFile == null ? failure : new NoSuchHostException(String.valueOf(failure.getMessage()));
        }
    }

    private List<InetAddress> addresses(String host, long nowNanos) throws UnknownHostException {
        Long last = lastLookupNanos.get(host);
        if (last == null || nowNanos - last >= CACHE_NANOS) {
            lastLookupNanos.values().removeIf(nanos -> nowNanos - nanos >= CACHE_NANOS);
            lastLookupNanos.put(host, nowNanos);
            try {
                return lookUp(host);
            } catch (UnknownHostException failure) {
                if (!isCached(host, failure)) {
                    throw failure;
                }
            }
        }
        String spelling = respell(host, SPELLINGS.getAndIncrement());
        try {
            return hostsFile == null ? lookUp(spelling) : readHostsFile(Path.of(hostsFile), host);
        } catch (IOException fresh) {
            try {
                return lookUp(host);
            } catch (UnknownHostException failure) {
                throw isCached(host, failure)
                        ? new UnknownHostException(
                                String.valueOf(fresh.getMessage()).replace(spelling, host))
                        : failure;
            }
        }
    }

    /** A failure from the cache has only the name, and no cause. */
    private static boolean isCached(String host, UnknownHostException failure) {
        return host.equals(failure.getMessage());
    }

    private static List<InetAddress> lookUp(String host) throws UnknownHostException {
        return Arrays.asList(InetAddress.getAllByName(host));
    }

    private static List<byte[]> bytes(List<InetAddress> addresses) {
        return addresses.stream().distinct().map(InetAddress::getAddress).toList();
    }

    private static List<InetAddress> readHostsFile(Path file, String host) throws IOException {
        List<InetAddress> addresses = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            String[] fields = line.split("#", -1)[0].strip().split("\\s+", -1);
            if (Arrays.stream(fields).skip(1).anyMatch(host::equalsIgnoreCase)) {
                addresses.add(InetAddress.getByName(fields[0]));
            }
        }
        if (addresses.isEmpty()) {
            throw new UnknownHostException(host + " is not in the hosts file " + file);
        }
        return addresses;
    }

    /** {@return the name with at least one letter in the other case, if it has letters; the number selects which} */
    static String respell(String host, int number) {
        char[] name = host.toCharArray();
        int letters = (int) host.chars()
                .filter(CacheBypassingHostResolver::isAsciiLetter)
                .limit(MAX_VARIED_LETTERS)
                .count();
        int flips = letters == 0 ? 0 : 1 + Math.floorMod(number, (1 << letters) - 1);
        for (int i = 0; flips != 0; i++) {
            if (isAsciiLetter(name[i])) {
                if ((flips & 1) != 0) {
                    name[i] = (char) (name[i] ^ ('a' - 'A'));
                }
                flips >>= 1;
            }
        }
        return new String(name);
    }

    private static boolean isAsciiLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }
}
