/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import java.io.IOException;

/** A directory no longer has the log that this process has written, so its replica cannot resume from it. */
public final class LostLogException extends IOException {
    private static final long serialVersionUID = 1;

    LostLogException(String message) {
        super(message);
    }
}
