/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.Utf8;

/** Measures entries for the state limit, and distinguishes control keys from application data. */
public final class EntryFootprint {
    /** The approximate overhead of an entry, in bytes. Without it, a million one-byte keys would count as a megabyte. */
    public static final int ENTRY_BYTES = 128;

    private static final String RESERVED_PREFIX = "gossip:";
    private static final String MAP_PREFIX = "gossip:map/";
    private static final String BUS_ADDRESS_PREFIX = "gossip:bus/";

    private EntryFootprint() {}

    /** {@return the size of an entry in bytes: its key and value in UTF-8, plus the overhead} */
    public static long of(String key, String value) {
        return (long) ENTRY_BYTES + Utf8.length(key) + Utf8.length(value);
    }

    /** {@return the size of a mutation once it is stored, in bytes} A tombstone is stored without a value. */
    public static long of(KeyMutation mutation) {
        return of(mutation.key(), mutation.status() == EntryStatus.TOMBSTONE ? "" : mutation.value());
    }

    /** {@return whether a key is an event bus address, the only kind of control key whose number an application decides} */
    public static boolean isBusAddress(String key) {
        return key.startsWith(BUS_ADDRESS_PREFIX);
    }

    /** {@return whether a key is a control key: a reserved key that is not an entry of a shared map} */
    public static boolean isControlKey(String key) {
        return key.startsWith(RESERVED_PREFIX) && !key.startsWith(MAP_PREFIX);
    }
}
