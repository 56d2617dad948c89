/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import java.util.random.RandomGenerator;

/** Creates and parses the names of Raft groups. A name is the restart count, a dash and a random suffix. */
public final class RaftGroupNameFormat {
    private static final int MAX_DIGITS = 6;

    private RaftGroupNameFormat() {}

    public static String create(int restarts, RandomGenerator random) {
        return restarts + "-" + Long.toString(random.nextLong() >>> 1, Character.MAX_RADIX);
    }

    public static int restarts(String name) {
        String number = name.substring(0, Math.max(0, name.indexOf('-')));
        return number.matches("[0-9]{1," + MAX_DIGITS + "}") ? Integer.parseInt(number) : 0;
    }
}
