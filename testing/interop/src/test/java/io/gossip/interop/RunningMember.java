/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.NodeIdentity;

/** A running member with a real clock and a real socket. */
interface RunningMember extends InteropMember {
    /** Returns the key count and a hash of a member's state, which is cheaper than a view for large states. */
    StateFingerprint fingerprintOf(NodeIdentity member);

    /** Sets {@code count} keys to poorly compressible values of {@code bytes} characters. */
    void fill(String prefix, int count, int bytes);

    /** Suspends the member until {@link #resume()}, like a debugger or a long garbage collection pause. */
    void pause();

    void resume();

    /** Stops the member without a graceful leave. */
    void kill();
}
