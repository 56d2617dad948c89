/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.text;

import java.util.regex.Pattern;

/** Utility methods for zone names. A zone is the failure domain of a member, such as an availability zone or a rack. */
public final class Zones {
    /** The reserved key in which a member announces its zone. */
    public static final String KEY = "gossip:zone";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");

    private Zones() {}

    /** {@return whether a string is a valid zone name, which has the syntax of a non-empty Kubernetes label value} */
    public static boolean isValid(String name) {
        return NAME.matcher(name).matches();
    }
}
