/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Programs;
import io.gossip.testkit.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** File systems of 32 MiB in a private mount namespace, which ends with this JVM. It needs root. */
final class SmallDisks extends ChildProcess implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(Waiting.TIMEOUT_SECONDS);

    SmallDisks() {
        super(
                "disks",
                List.of("unshare", "--mount", "--propagation", "private", "sh", "-c", "echo; exec cat"),
                ProcessBuilder.Redirect.INHERIT,
                TIMEOUT);
        CompletableFuture<String> created = new CompletableFuture<>();
        readLines(created::complete, () -> created.cancel(false));
        Waiting.result(TIMEOUT, "a mount namespace", created);
    }

    /** Returns the command that runs another one in the namespace. */
    List<String> wrapper() {
        return List.of("nsenter", "--mount", "--wd", "--target", Long.toString(handle().pid()));
    }

    void mount(Path directory) {
        run("mkdir -p \"$0\" && mount -t tmpfs -o size=32m,mode=700 tmpfs \"$0\"", directory);
    }

    void fill(Path directory) {
        run("! head -c 33M /dev/zero >\"$0/filler\"", directory);
    }

    void free(Path directory) {
        run("rm \"$0/filler\"", directory);
    }

    private void run(String script, Path directory) {
        Programs.run(Stream.concat(wrapper().stream(), Stream.of("sh", "-c", script, directory.toString()))
                .toList());
    }

    @Override
    public void close() {
        kill();
    }
}
