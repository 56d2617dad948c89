/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.wire.DecodeError;
import io.gossip.core.wire.Malformed;

/**
 * Carries the first defect of a datagram to the public methods of this package, which return it as {@link Undecodable}.
 * It has no stack trace, because untrusted senders control how often it is thrown.
 */
final class MalformedDatagramException extends Exception {
    private static final long serialVersionUID = 1;

    private final DecodeError error;
    private final int offset;
    private final String reason;

    MalformedDatagramException(DecodeError error, int offset, String reason) {
        super(reason, null, false, false);
        this.error = error;
        this.offset = offset;
        this.reason = reason;
    }

    Undecodable asValue() {
        return new Undecodable(new Malformed(error, offset, reason));
    }
}
