/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.memory;

import io.gossip.core.internal.text.Utf8;

/** Measures entries for the state limit. */
public final class EntryFootprint {
    /** The approximate overhead of an entry, in bytes. Without it, a million one-byte keys would count as a megabyte. */
    public static final int ENTRY_BYTES = 128;

    private EntryFootprint() {}

    /** {@return the size of an entry in bytes: its key and value in UTF-8, plus the overhead} */
    public static long of(String key, String value) {
        return (long) ENTRY_BYTES + Utf8.length(key) + Utf8.length(value);
    }
}
