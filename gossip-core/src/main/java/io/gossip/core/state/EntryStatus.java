/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/** The status of an entry: an ordinary value, a tombstone or an expiring value. */
public enum EntryStatus {
    /** An ordinary value, which stays until it is changed. */
    SET,
    /** The marker of a deleted key. It is invisible to readers, and is kept so that the deletion can spread. */
    TOMBSTONE,
    /** An expiring value, which is visible until its grace period ends and is then garbage-collected. */
    DELETE_AFTER_TTL
}
