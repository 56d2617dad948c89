/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.io.Serial;
import java.net.UnknownHostException;

/** The name service has answered that a name has no address. Any other failure of a lookup says nothing about the name. */
public final class NoSuchHostException extends UnknownHostException {
    @Serial
    private static final long serialVersionUID = 1;

    public NoSuchHostException(String message) {
        super(message);
    }
}
