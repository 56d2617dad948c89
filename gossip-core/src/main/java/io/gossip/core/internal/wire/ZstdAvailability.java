/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.internal.encoding.ZstdImplementationSelector;
import java.util.Optional;

/**
 * The availability of zstd compression in this JVM. If the native library cannot be loaded, a slower pure Java
 * implementation replaces it.
 */
public final class ZstdAvailability {
    private ZstdAvailability() {}

    /**
     * Checks that datagrams can be compressed and decompressed.
     *
     * @throws IllegalStateException if neither the native library nor its replacement can be loaded
     */
    public static void requireAvailable() {
        ZstdImplementationSelector.requireAvailable();
    }

    /** {@return why the native library could not be loaded; empty if it is in use} */
    public static Optional<String> nativeFailure() {
        return ZstdImplementationSelector.nativeFailure();
    }
}
