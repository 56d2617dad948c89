/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.startup;

/** A transport of this library that may stay within the process. Any other one is taken to use the network. */
public interface MaybeInMemory {
    /** {@return whether the addresses of this transport are made up} */
    boolean isInMemory();

    /** {@return whether a transport is known to stay within the process} */
    static boolean test(Object transport) {
        return transport instanceof MaybeInMemory own && own.isInMemory();
    }
}
