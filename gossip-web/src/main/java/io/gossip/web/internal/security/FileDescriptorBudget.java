/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** How many connections the file descriptors of this process are enough for; a quarter of them is for everything else. */
public final class FileDescriptorBudget {
    private static final long CONNECTIONS =
            ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                    ? Math.max(system.getMaxFileDescriptorCount(), 4) / 4 * 3
                    : Integer.MAX_VALUE;

    private FileDescriptorBudget() {}

    /** All connections. */
    public static int connections() {
        return (int) Math.min(CONNECTIONS, Integer.MAX_VALUE);
    }

    /** Those that are kept for long, at most so many: others must get in beside them. */
    public static int longConnections(int most) {
        return Math.min(most, connections() / 3);
    }
}
