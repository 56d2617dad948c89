/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit;

import java.time.Duration;

/** A fault that lasts until it is ended. Faults may overlap, and each ends on its own. */
public interface Fault {
    /** Ends the fault now. Idempotent. */
    void end();

    /**
     * Ends the fault when that much virtual time has passed. Returns at once.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    void endAfter(Duration duration);
}
