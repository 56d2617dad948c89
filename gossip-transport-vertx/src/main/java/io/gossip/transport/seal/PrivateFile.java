/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.seal;

import io.gossip.transport.file.RegularFile;
import io.gossip.transport.log.Failures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;

/**
 * The text of a file that others must not write, and should not read.
 *
 * @param warning what its owner should change about the file
 */
record PrivateFile(String text, Optional<String> warning) {
    /** Blocks. {@code content} says in the warning what is in it. */
    static PrivateFile read(Path file, String content) throws IOException {
        Set<PosixFilePermission> permissions;
        String text;
        try {
            permissions = permissions(file);
            text = RegularFile.text(file);
        } catch (IOException unreadable) {
            throw new IOException("cannot read " + file + ": " + Failures.ofFile(unreadable), unreadable);
        }
        if (permissions.contains(PosixFilePermission.OTHERS_WRITE)) {
            throw new IllegalArgumentException(
                    "everybody may write " + file + ", and so let himself in: chmod 600 " + file);
        }
        return new PrivateFile(
                text,
                permissions.contains(PosixFilePermission.OTHERS_READ)
                        ? Optional.of("everybody on this machine may read " + content + " in " + file
                                + ": chmod 600 it, or mount it with mode 0440")
                        : Optional.empty());
    }

    private static Set<PosixFilePermission> permissions(Path file) throws IOException {
        try {
            return Files.getPosixFilePermissions(file);
        } catch (UnsupportedOperationException noSuchThingHere) {
            return Set.of();
        }
    }
}
