/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

/**
 * One call on a map whose entries expire or are cleared. Each key is written once.
 *
 * @param method what was called
 * @param life where
 * @param isConsistent which of the two maps it used
 * @param key the number of the entry
 * @param ttlMillis the time to live of that entry
 * @param invoked when it began
 * @param returned when it succeeded; {@link History#NEVER} if it failed
 * @param isFound whether a read found the entry
 */
public record CacheCall(
        Method method,
        Life life,
        boolean isConsistent,
        int key,
        long ttlMillis,
        double invoked,
        double returned,
        boolean isFound) {
    /** The methods of the map. */
    public enum Method {
        PUT,
        GET,
        CLEAR
    }
}
