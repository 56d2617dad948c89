/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.Cleaner;

/**
 * Frees the off-heap memory of zstd contexts. A context lives as long as its thread, and there is no hook for the end
 * of a thread.
 */
final class ZstdContextCleaner {
    private static final Cleaner CLEANER = Cleaner.create();

    private ZstdContextCleaner() {}

    /** Closes {@code resource} once {@code owner} is unreachable; the resource must not refer to the owner. */
    static <T extends Closeable> T freedWith(Object owner, T resource) {
        CLEANER.register(owner, () -> close(resource));
        return resource;
    }

    private static void close(Closeable resource) {
        try {
            resource.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
