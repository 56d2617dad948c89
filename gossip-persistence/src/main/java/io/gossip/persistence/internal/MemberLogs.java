/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.persistence.FileMemberStore;
import io.gossip.transport.internal.environment.Disk;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.persistence.MemberLogProvider;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Supplies the member log of a {@code consistent-data-dir} to a node, which does not depend on this module. */
public final class MemberLogs implements MemberLogProvider {
    /** {@return the member that a directory belongs to, if it has a member log} It takes no lock, and changes nothing. Blocks. */
    public static Optional<MemberMemory.Owner> owner(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve("member.log");
        if (!disk.exists(file)) {
            return Optional.empty();
        }
        try (Disk.File in = disk.open(file, Disk.Mode.READ)) {
            return ParsedStateLog.of(DurableFileOperations.input(in, 0))
                    .image()
                    .memory()
                    .owner();
        }
    }

    @Override
    public MemberStore in(Path directory, Environment environment) {
        return new MemberLog(environment.disk(), environment::currentTimeMillis, directory, false);
    }

    @Override
    public boolean isIn(Path directory, MemberStore store) {
        return store instanceof FileMemberStore file
                && file.directory()
                        .toAbsolutePath()
                        .normalize()
                        .equals(directory.toAbsolutePath().normalize());
    }
}
