/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The member processes of one test, and the directory of their logs. Closing it kills them.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public class Cluster<M extends ChildProcess> implements AutoCloseable {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String name;
    private final Path directory;
    private final List<M> members = new CopyOnWriteArrayList<>();
    private @Nullable Path secretFile;

    /** Creates a new directory in {@code target/SUITE}. */
    public Cluster(String suite, String name) {
        this(name, createDirectory(suite, name));
    }

    /** Uses a directory that exists. */
    public Cluster(String name, Path directory) {
        this.name = name;
        this.directory = directory;
    }

    /** Adds the member that {@code start} creates from the path of its log. A name that is used again gets a new log. */
    public final M add(String memberName, Function<Path, M> start) {
        Path log = directory.resolve(memberName + ".log");
        for (int number = 2; Files.exists(log); number++) {
            log = directory.resolve(memberName + "." + number + ".log");
        }
        M member = start.apply(log);
        members.add(member);
        return member;
    }

    /** Returns every member that was ever started, oldest first. */
    public final List<M> all() {
        return List.copyOf(members);
    }

    /** Returns the directory of the logs. */
    public final Path directory() {
        return directory;
    }

    /** Returns a file with a random secret for all members, which they need beyond the loopback. The first call creates it. */
    public final synchronized Path secretFile() {
        if (secretFile == null) {
            byte[] secret = new byte[32];
            RANDOM.nextBytes(secret);
            try {
                // Only the owner can read a temporary file.
                secretFile = Files.writeString(
                        Files.createTempFile(directory.toAbsolutePath(), "secret-", ""),
                        Base64.getEncoder().encodeToString(secret));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return secretFile;
    }

    /** Prints a line with the time of day, by which it can be matched with the members' logs. */
    public final void report(String line) {
        System.out.printf(Locale.ROOT, "%tT.%<tL %s: %s%n", System.currentTimeMillis(), name, line);
    }

    @Override
    public void close() {
        try {
            members.forEach(ChildProcess::kill);
        } finally {
            // The wait for one member fails if this thread is interrupted, as it is at a test's timeout.
            members.forEach(member -> member.handle().destroyForcibly());
        }
    }

    private static Path createDirectory(String suite, String name) {
        try {
            return Files.createTempDirectory(Files.createDirectories(Path.of("target", suite)), name + "-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
