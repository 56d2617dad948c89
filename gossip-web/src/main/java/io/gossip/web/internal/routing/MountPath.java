/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.ext.web.RoutingContext;
import java.util.Objects;

/** Splits the path of a request into the part at which the application has mounted the resources, and the rest. */
public final class MountPath {
    private MountPath() {}

    /** Returns the path of the mount without a trailing slash. It is empty at the root and on the member's own server. */
    public static String prefix(RoutingContext context) {
        String mount = Objects.requireNonNullElse(context.mountPoint(), "");
        return mount.endsWith("/") ? mount.substring(0, mount.length() - 1) : mount;
    }

    /**
     * Returns the raw path below the mount, which starts with a slash.
     *
     * @throws HttpProblemException 404 if only the normalized path leads to the mount, so that the rest is ambiguous
     */
    static String rest(RoutingContext context) {
        String prefix = prefix(context);
        String path = context.request().path();
        if (path.equals(prefix)) {
            return "/";
        }
        if (!path.startsWith(prefix + "/")) {
            throw new HttpProblemException(404, "no resource at this path; begin it with exactly " + prefix + "/");
        }
        return path.substring(prefix.length());
    }
}
