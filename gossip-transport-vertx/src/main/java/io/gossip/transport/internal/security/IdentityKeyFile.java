/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of an identity key file: an Ed25519 private key, either in PEM as OpenSSL writes it, or as 32 bytes in
 * hexadecimal or base64.
 *
 * @param warning a problem with the file that its owner should fix
 */
public record IdentityKeyFile(KeyPair key, Optional<String> warning) {
    private static final Pattern PEM = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]*)-----END PRIVATE KEY-----");

    /**
     * Reads and parses a file. Blocks.
     *
     * @throws IOException if the file cannot be read; the message names it
     * @throws IllegalArgumentException if the content is invalid or the file is world-writable; the message names the
     *     file and never quotes its content
     */
    public static IdentityKeyFile read(Path file) throws IOException {
        return of(CredentialFile.read(file, CredentialFile.Kind.IDENTITY_KEY));
    }

    /** Parses a file, and throws as {@link #read} does. */
    public static IdentityKeyFile of(CredentialFile content) throws IOException {
        return new IdentityKeyFile(
                Ed25519KeyPairFactory.fromPrivateBytes(
                        privateBytes(content.path(), content.text().strip())),
                content.warning());
    }

    /** Generates a key and writes it to a new file that only its owner can read. Blocks. */
    public static void create(Path file) throws IOException {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        String line = Base64.getEncoder()
                .encodeToString(Ed25519KeyPairFactory.fromPrivateBytes(bytes)
                        .getPrivate()
                        .getEncoded());
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (UnsupportedOperationException noPermissionsHere) {
            Files.createFile(file);
        }
        Files.writeString(file, "-----BEGIN PRIVATE KEY-----\n" + line + "\n-----END PRIVATE KEY-----\n");
    }

    private static byte[] privateBytes(Path file, String text) {
        if (text.matches("\\p{XDigit}{64}")) {
            return HexFormat.of().parseHex(text);
        }
        if (text.matches("[A-Za-z0-9+/]{43}=")) {
            return Base64.getDecoder().decode(text);
        }
        Matcher pem = PEM.matcher(text);
        if (!pem.find()) {
            throw new IllegalArgumentException(file + " " + describeInvalidContent(text));
        }
        try {
            var encoded = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1)));
            return ((EdECPrivateKey) KeyFactory.getInstance("Ed25519").generatePrivate(encoded))
                    .getBytes()
                    .orElseThrow();
        } catch (GeneralSecurityException | IllegalArgumentException another) {
            throw new IllegalArgumentException(
                    file + " holds a corrupt key, or not an Ed25519 key;"
                            + " restore the file, or create a key with 'gossip identity new NEW_FILE'",
                    another);
        }
    }

    private static String describeInvalidContent(String text) {
        if (text.contains("BEGIN ENCRYPTED")) {
            return "has a password, which is not supported. Write an unencrypted copy with"
                    + " 'openssl pkey -in FILE -out NEW_FILE', and use that";
        }
        if (text.contains("BEGIN PRIVATE KEY")) {
            return "looks truncated: it has no END PRIVATE KEY line. Copy the complete key file again";
        }
        return text.contains("BEGIN PUBLIC KEY")
                ? "holds a public key; use the file of the private key"
                : "holds no Ed25519 key in PEM (PKCS #8), hexadecimal or base64: 'gossip identity new FILE' generates one";
    }
}
