/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import com.github.luben.zstd.util.Native;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects the zstd implementation, once per JVM. The native library is faster, and is the one that chitchat uses, so
 * both reject the same frames. Its jar has to unpack it into the temporary directory and load it from there. If that
 * fails, {@link PureJavaZstd} is used.
 */
public final class ZstdImplementationSelector {
    private static final @Nullable String FAILURE = loadNative();

    private ZstdImplementationSelector() {}

    private static @Nullable String loadNative() {
        try {
            Native.load();
            return null;
        } catch (LinkageError | RuntimeException e) { // the latter if the JVM denies native access
            return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        }
    }

    static boolean isNative() {
        return FAILURE == null;
    }

    /** Throws an {@link IllegalStateException} if neither implementation can be loaded. */
    public static void requireAvailable() {
        if (!isNative()) {
            try {
                PureJavaZstd unused = new PureJavaZstd();
            } catch (LinkageError missing) {
                throw new IllegalStateException(missing.getMessage(), missing);
            }
        }
    }

    /** Returns why the native library could not be loaded, or empty if it was loaded. */
    public static Optional<String> nativeFailure() {
        return Optional.ofNullable(FAILURE);
    }
}
