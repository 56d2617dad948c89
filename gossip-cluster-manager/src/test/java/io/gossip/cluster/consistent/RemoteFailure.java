/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.consistent.OverloadedException;
import io.gossip.consistent.StateLimitException;
import io.gossip.testkit.MemberJvm;

/** The exception with which an operation failed in a member's process. */
record RemoteFailure(String type, String message) {
    static final String OVERLOADED = OverloadedException.class.getName();
    static final String STATE_LIMIT = StateLimitException.class.getName();

    static RemoteFailure of(MemberJvm.Failure failure) {
        return new RemoteFailure(failure.type(), String.valueOf(failure.getMessage()));
    }

    /** Returns whether the operation was certainly not applied. After any other failure, its outcome is unknown. */
    boolean isRejection() {
        return type.equals(OVERLOADED) || type.equals(STATE_LIMIT);
    }
}
