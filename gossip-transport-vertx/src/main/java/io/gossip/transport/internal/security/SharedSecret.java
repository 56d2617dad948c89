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
 * The pre-shared key of a cluster. Its name is derived from it, and is safe to display.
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
     * Parses a secret.
     *
     * @param text the secret, which must be identical on all members
     * @throws IllegalArgumentException if the text is not a valid secret; the message does not quote it
     */
    public static SharedSecret of(String text) {
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "a secret must be 32 to 1024 characters from A-Z, a-z, 0-9 and -._~+/= ('gossip secret new' generates one)");
        }
        return new SharedSecret(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** {@return the text of a new secret} */
    public static String create(RandomGenerator random) {
        byte[] bytes = new byte[NEW_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** {@return eight hexadecimal digits that identify the secret without revealing it} */
    public String name() {
        return name(name);
    }

    static String name(int number) {
        return HexFormat.of().toHexDigits(number);
    }

    int number() {
        return name;
    }

    /**
     * {@return a 32-byte key that is derived from this secret, the salt and the purpose} An empty salt means no salt.
     */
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
