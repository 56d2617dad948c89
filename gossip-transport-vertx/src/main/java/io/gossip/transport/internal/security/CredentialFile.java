/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.file.BomAwareTextDecoder;
import io.gossip.config.internal.file.SmallFileReader;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one read has found in a file of secrets, tokens, keys or certificates. All such files are read here, so they share one rule for
 * permissions: other users must not be able to change the file, and should not be able to read it. Certificates are public.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class CredentialFile {
    /** What a file should hold. */
    public enum Kind {
        SECRETS("the secrets"),
        TOKENS("the tokens"),
        IDENTITY_KEY("the identity key"),
        TLS_KEY("the TLS key"),
        CERTIFICATES("the TLS certificates");

        private final String description;

        Kind(String description) {
            this.description = description;
        }
    }

    private enum Exposure {
        NONE,
        WORLD_READABLE,
        WORLD_WRITABLE
    }

    private final Path path;
    private final Kind kind;
    private final String text;
    private final Exposure exposure;
    private final @Nullable String failure;

    private CredentialFile(Path path, Kind kind, String text, Exposure exposure, @Nullable String failure) {
        this.path = path;
        this.kind = kind;
        this.text = text;
        this.exposure = exposure;
        this.failure = failure;
    }

    /** Reads a regular file. Blocks. A failure is kept for {@link #text}. */
    public static CredentialFile read(Path path, Kind kind) {
        return read(path, kind, false);
    }

    /** Like {@link #read}, but also accepts a pipe, from which a command can take a credential that it needs only once. */
    public static CredentialFile readOnce(Path path, Kind kind) {
        return read(path, kind, true);
    }

    private static CredentialFile read(Path path, Kind kind, boolean mayBePipe) {
        try {
            boolean isPipe = mayBePipe && !Files.isRegularFile(path) && !Files.isDirectory(path);
            byte[] bytes = isPipe ? SmallFileReader.bytesOfPipe(path) : SmallFileReader.bytes(path);
            // OpenSSL writes attributes in any encoding between the blocks of PEM.
            boolean isPem = kind == Kind.TLS_KEY || kind == Kind.CERTIFICATES;
            String text = isPem ? BomAwareTextDecoder.decode(bytes) : SmallFileReader.text(bytes);
            return new CredentialFile(path, kind, text, isPipe ? Exposure.NONE : exposure(path), null);
        } catch (IOException unreadable) {
            boolean isInaccessible =
                    unreadable instanceof NoSuchFileException || unreadable instanceof AccessDeniedException;
            // The cause is dropped, because its message repeats the file name, which may be a misplaced credential.
            String failure = ErrorMessageSecretRedactor.ofFile(
                    path,
                    "cannot read " + kind.description + " from " + path + ": " + ErrorTextSanitizer.ofFile(unreadable)
                            + (isInaccessible ? ". Check the path and the file's permissions" : ""));
            return new CredentialFile(path, kind, "", Exposure.NONE, failure);
        }
    }

    public Path path() {
        return path;
    }

    /**
     * Returns the content, without a byte order mark.
     *
     * @throws IOException if the file could not be read; the message names it
     * @throws IllegalArgumentException if any user can change it, unless it holds certificates
     */
    public String text() throws IOException {
        if (failure != null) {
            throw new IOException(failure);
        }
        if (exposure == Exposure.WORLD_WRITABLE && kind != Kind.CERTIFICATES) {
            throw new IllegalArgumentException(worldWritable());
        }
        return text;
    }

    /** {@return a problem with the permissions that does not prevent the use of the file} */
    public Optional<String> warning() {
        if (kind == Kind.CERTIFICATES) {
            return exposure == Exposure.WORLD_WRITABLE ? Optional.of(worldWritable()) : Optional.empty();
        }
        return exposure == Exposure.WORLD_READABLE
                ? Optional.of("any user on this machine can read " + kind.description + " in " + path
                        + ". Restrict it with chmod 600, or mount it with mode 0440")
                : Optional.empty();
    }

    private String worldWritable() {
        return "any user can write " + path + ", and so replace " + kind.description + ". Run chmod "
                + (kind == Kind.CERTIFICATES ? "644 " : "600 ") + path
                + ", or mount it read-only if its mode cannot be changed";
    }

    boolean endsWithNewline() {
        return text.endsWith("\n");
    }

    /** {@return whether two reads have found the same text, whatever the permissions} */
    boolean hasTextOf(CredentialFile other) {
        return text.equals(other.text) && Objects.equals(failure, other.failure);
    }

    private static Exposure exposure(Path path) throws IOException {
        Set<PosixFilePermission> permissions;
        try {
            permissions = Files.getPosixFilePermissions(path);
        } catch (UnsupportedOperationException noSuchThingHere) {
            return Exposure.NONE;
        }
        if (isWorldWritable(permissions, Files.isWritable(path))) {
            return Exposure.WORLD_WRITABLE;
        }
        return permissions.contains(PosixFilePermission.OTHERS_READ) ? Exposure.WORLD_READABLE : Exposure.NONE;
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

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CredentialFile that
                && path.equals(that.path)
                && hasTextOf(that)
                && exposure == that.exposure;
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }
}
