/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.controlkeys;

/** Distinguishes control keys from application data by their prefix. */
public final class ControlKeyClassifier {
    private static final String RESERVED_PREFIX = "gossip:";
    private static final String MAP_PREFIX = "gossip:map/";
    public static final String BUS_ADDRESS_PREFIX = "gossip:bus/";

    private ControlKeyClassifier() {}

    /** {@return whether a key is an event bus address, the only kind of control key whose number an application decides} */
    public static boolean isBusAddress(String key) {
        return key.startsWith(BUS_ADDRESS_PREFIX);
    }

    /** {@return whether a key is a control key: a reserved key that is not an entry of a shared map} */
    public static boolean isControlKey(String key) {
        return key.startsWith(RESERVED_PREFIX) && !key.startsWith(MAP_PREFIX);
    }
}
