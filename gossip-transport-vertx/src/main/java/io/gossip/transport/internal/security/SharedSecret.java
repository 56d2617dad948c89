/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the members of a cluster know, and nobody else. It has a name that follows from it and may be shown.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class SharedSecret {
    static final int MIN_LENGTH = 32;

    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9._~+/=-]{" + MIN_LENGTH + ",1024}");
    private static final byte[] NAMING = "gossip secret name".getBytes(StandardCharsets.US_ASCII);
    private static final int NEW_BYTES = 32;

    private final byte[] text;
    private final int name;

    private SharedSecret(byte[] text) {
        this.text = text;
        this.name = ByteBuffer.wrap(key(new byte[0], NAMING)).getInt();
    }

    /**
     * Reads a secret.
     *
     * @param text what others have, too, letter for letter
     * @throws IllegalArgumentException if it cannot be one; the message does not quote it
     */
    public static SharedSecret of(String text) {
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "a secret is 32 to 1024 letters, digits or -._~+/= ('gossip secret new' makes one)");
        }
        return new SharedSecret(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** {@return the text of a new secret} */
    public static String create(RandomGenerator random) {
        byte[] bytes = new byte[NEW_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** {@return eight hexadecimal digits that do not betray it} */
    public String name() {
        return name(name);
    }

    static String name(int number) {
        return HexFormat.of().toHexDigits(number);
    }

    int number() {
        return name;
    }

    /** {@return 32 bytes that follow from it, others for each salt and purpose}; an empty salt is none */
    public byte[] key(byte[] salt, byte[] purpose) {
        return Hkdf.derive(text, salt, purpose);
    }

    String text() {
        return new String(text, StandardCharsets.US_ASCII);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SharedSecret that && MessageDigest.isEqual(text, that.text);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(text);
    }

    @Override
    public String toString() {
        return name();
    }
}
