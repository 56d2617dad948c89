/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit.lower;

/** A fixture that uses no other package. */
public final class Base {
    public static final int LIMIT = 1;

    private Base() {}
}
