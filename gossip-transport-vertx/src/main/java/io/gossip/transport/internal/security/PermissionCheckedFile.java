/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.file.SmallFileReader;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;

/**
 * The text of a file that other users must not be able to write, and should not be able to read.
 *
 * @param warning a problem with the file that its owner should fix
 */
record PermissionCheckedFile(String text, Optional<String> warning) {
    /** Reads a file and checks its mode. Blocks. {@code content} describes the content in messages. */
    @SuppressWarnings("UnusedException")
    static PermissionCheckedFile read(Path file, String content) throws IOException {
        Set<PosixFilePermission> permissions;
        String text;
        try {
            permissions = permissions(file);
            text = SmallFileReader.text(file);
        } catch (IOException unreadable) {
            boolean isInaccessible =
                    unreadable instanceof NoSuchFileException || unreadable instanceof AccessDeniedException;
            // The cause is omitted, because its message repeats the file name, which may be a misplaced secret.
            throw new IOException(ErrorMessageSecretRedactor.ofFile(
                    file,
                    "cannot read " + content + " from " + file + ": " + ErrorTextSanitizer.ofFile(unreadable)
                            + (isInaccessible ? ". Check the path and the file's permissions" : "")));
        }
        if (isWorldWritable(permissions, Files.isWritable(file))) {
            throw new IllegalArgumentException("any user can write " + file + ", and so replace " + content
                    + ". Run chmod 600 " + file + ", or mount it read-only if its mode cannot be changed");
        }
        return new PermissionCheckedFile(
                text,
                permissions.contains(PosixFilePermission.OTHERS_READ)
                        ? Optional.of("any user on this machine can read " + content + " in " + file
                                + ". Restrict it with chmod 600, or mount it with mode 0440")
                        : Optional.empty());
    }

    /**
     * Returns whether any user can write the file. Docker Desktop on Windows shows every mounted file with mode 0777.
     * If the mode allows all users to write and this process still cannot, the mount is read-only and the mode has no
     * effect.
     */
    static boolean isWorldWritable(Set<PosixFilePermission> permissions, boolean isWritable) {
        boolean isMountedReadOnly = !isWritable
                && permissions.containsAll(Set.of(PosixFilePermission.OWNER_WRITE, PosixFilePermission.GROUP_WRITE));
        return permissions.contains(PosixFilePermission.OTHERS_WRITE) && !isMountedReadOnly;
    }

    private static Set<PosixFilePermission> permissions(Path file) throws IOException {
        try {
            return Files.getPosixFilePermissions(file);
        } catch (UnsupportedOperationException noSuchThingHere) {
            return Set.of();
        }
    }
}
