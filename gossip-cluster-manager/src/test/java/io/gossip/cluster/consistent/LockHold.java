/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

/**
 * The interval in which an application acted as the holder of a lock.
 *
 * @param callNanos when it asked for the lock
 * @param endNanos when it released the lock, {@code lost()} completed, or its process ended
 */
record LockHold(String lock, String member, long token, long callNanos, long grantNanos, long endNanos) {}
