/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit.upper;

import io.gossip.testkit.lower.Base;

/** A fixture that uses another package only through an inlined constant. */
public final class Client {
    int limit() {
        return Base.LIMIT;
    }
}
