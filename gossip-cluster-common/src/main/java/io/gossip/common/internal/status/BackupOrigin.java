/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Where and when a backup was taken.
 *
 * @param clusterId the cluster, or empty for a Raft log, which records none
 * @param group the name of the Raft group
 * @param millis the wall-clock time, or 0 for a Raft log
 * @param isStale whether it is one member's state, which no quorum has confirmed
 */
public record BackupOrigin(String clusterId, String group, long millis, boolean isStale) {
    /** {@return whether the state was read from a Raft log} */
    public boolean isLog() {
        return clusterId.isEmpty() && millis == 0;
    }

    /** {@return whether it is known to come from another cluster than this one} */
    public boolean isForeignTo(String ownClusterId) {
        return !isLog() && !clusterId.equals(ownClusterId);
    }

    /** {@return a clause that names the cluster and the age} */
    public String describe(long nowMillis) {
        if (isLog()) {
            return "the file is a Raft log, which records neither its cluster nor its time";
        }
        return "the backup was taken from the cluster " + Explanation.name(clusterId) + " at "
                + describeTime(millis, nowMillis) + (isStale ? ", without a quorum, so its data may be older" : "");
    }

    /** {@return a time with its age, such as {@code 2026-12-30T12:00:00Z (3 h ago)}} */
    public static String describeTime(long millis, long nowMillis) {
        Instant time = Instant.ofEpochMilli(millis);
        Duration age = Duration.between(time, Instant.ofEpochMilli(nowMillis));
        // The clocks of two machines may differ a little.
        return time.truncatedTo(ChronoUnit.SECONDS) + " (" + rounded(age.abs())
                + (age.toSeconds() < -60 ? " in the future)" : " ago)");
    }

    private static String rounded(Duration age) {
        if (age.toDays() >= 2) {
            return age.toDays() + " days";
        } else if (age.toHours() >= 2) {
            return age.toHours() + " h";
        }
        return age.toMinutes() >= 2 ? age.toMinutes() + " min" : age.toSeconds() + " s";
    }
}
