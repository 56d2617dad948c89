/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.testkit.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Checks a history with Porcupine, through the Go program in {@code src/test/go}, which {@code testing/system/consistent} builds. */
final class LinearizabilityChecker {
    private static final Path PROGRAM = Path.of("target", "linearizability");

    private LinearizabilityChecker() {}

    /** Writes the history to a file, and fails unless every key is proved linearizable within the timeout. */
    static void check(Collection<Operation> history, Path file, Duration timeoutPerKey) {
        try {
            Files.write(file, history.stream().map(Operation::toJson).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Programs.run(List.of(PROGRAM.toString(), "-timeout", timeoutPerKey.toMillis() + "ms", file.toString()));
    }
}
