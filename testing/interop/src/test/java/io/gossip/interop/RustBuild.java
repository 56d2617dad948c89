/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Builds the Rust program that wraps the chitchat crate. Cargo skips the build if it is up to date. */
final class RustBuild {
    private static final long TIMEOUT_MINUTES = 15;

    private RustBuild() {}

    /** Returns the path of cargo, or empty if it is not installed. */
    static Optional<Path> cargo() {
        Stream<Path> onPath = Stream.of(
                        Optional.ofNullable(System.getenv("PATH")).orElse("").split(File.pathSeparator))
                .map(Path::of);
        Path usual = Path.of(System.getProperty("user.home"), ".cargo", "bin");
        return Stream.concat(onPath, Stream.of(usual))
                .map(folder -> folder.resolve("cargo"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Builds the program and returns its path. */
    static Path run(Path cargo) {
        Path source =
                Path.of(System.getProperty("basedir", "")).toAbsolutePath().resolve("chitchat-peer");
        try {
            Path log = Files.createTempFile("cargo", ".log");
            Process build = new ProcessBuilder("nice", cargo.toString(), "build", "--release")
                    .directory(source.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            boolean ended = build.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            build.destroyForcibly();
            String output = Files.readString(log, StandardCharsets.UTF_8);
            Files.delete(log);
            if (!ended || build.exitValue() != 0) {
                throw new IllegalStateException("cargo build failed in " + source + ":\n" + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
        String target = System.getenv().getOrDefault("CARGO_TARGET_DIR", "target");
        return source.resolve(target).resolve("release").resolve("chitchat-peer");
    }
}
