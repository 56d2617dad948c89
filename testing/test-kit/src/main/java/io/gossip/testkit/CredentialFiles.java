/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;

/** Writes files of secrets, tokens and keys as a careful agent does. */
public final class CredentialFiles {
    private CredentialFiles() {}

    /** Renames a file that only its owner can read into place, so that a member neither warns nor waits 10 s. Returns the file. */
    public static Path write(Path file, String text) throws IOException {
        Path next = Files.writeString(Files.createTempFile(file.getParent(), "next", ""), text);
        // The file is older than the rename, however coarse the file system's clock is.
        Files.setLastModifiedTime(next, FileTime.fromMillis(1_000));
        return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
