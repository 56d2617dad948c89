/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Derives connection limits from the file descriptor limit of the process. A quarter of the descriptors is reserved for
 * other uses.
 */
public final class FileDescriptorBudget {
    private static final long MAX_CONNECTIONS =
            ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                    ? Math.max(system.getMaxFileDescriptorCount(), 4) / 4 * 3
                    : Integer.MAX_VALUE;

    private FileDescriptorBudget() {}

    /** Returns the maximum number of connections. */
    public static int connections() {
        return (int) Math.min(MAX_CONNECTIONS, Integer.MAX_VALUE);
    }

    /** Caps a limit on long-lived connections, so that capacity remains for other requests. */
    public static int longConnections(int limit) {
        return Math.min(limit, connections() / 3);
    }
}
