/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.consistent.OverloadedException;
import io.gossip.consistent.StateLimitException;
import io.vertx.core.json.JsonObject;

/** The exception with which an operation failed in a member's process. */
record RemoteFailure(String type, String message) {
    static final String OVERLOADED = OverloadedException.class.getName();
    static final String STATE_LIMIT = StateLimitException.class.getName();

    static JsonObject encode(Throwable failure) {
        return JsonObject.of("type", failure.getClass().getName(), "message", String.valueOf(failure.getMessage()));
    }

    static RemoteFailure decode(JsonObject json) {
        return new RemoteFailure(json.getString("type"), json.getString("message"));
    }

    /** Returns whether the operation was certainly not applied. After any other failure, its outcome is unknown. */
    boolean isRejection() {
        return type.equals(OVERLOADED) || type.equals(STATE_LIMIT);
    }
}
