/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Control groups that limit processes as a container's CPU limit does. Close it after the processes have ended. */
final class CpuLimits implements AutoCloseable {
    private static final Path V2 = Path.of("/sys/fs/cgroup");
    private static final Path V1 = V2.resolve("cpu");

    /** The kernel's default. */
    private static final int PERIOD_MICROS = 100_000;

    private final boolean isV1 = Files.exists(V1.resolve("cpu.cfs_quota_us"));
    private final List<Path> groups = new ArrayList<>();

    /** Returns a command that runs its arguments in a new group with a share of one core. Skips the test if that is impossible. */
    List<String> wrapper(int percent) throws IOException {
        Path root = isV1 ? V1 : V2;
        assumeTrue(Files.isWritable(root), "needs to create control groups in " + root);
        Path group = Files.createDirectory(
                root.resolve("gossip-test-" + ProcessHandle.current().pid() + "-" + groups.size()));
        groups.add(group);
        Path quota = group.resolve(isV1 ? "cpu.cfs_quota_us" : "cpu.max");
        assumeTrue(Files.exists(quota), "needs the cpu controller in " + root);
        Files.writeString(quota, Integer.toString(PERIOD_MICROS * percent / 100));
        return List.of(
                "sh",
                "-c",
                "echo $$ >\"$0\" && exec \"$@\"",
                group.resolve("cgroup.procs").toString());
    }

    @Override
    public void close() throws IOException {
        for (Path group : groups) {
            Files.delete(group);
        }
    }
}
