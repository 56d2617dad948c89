/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

/**
 * Writes of equal size that together exceed a limit.
 *
 * @param limit the exception that reports the limit
 * @param capacity the number of writes that it allows at most
 * @param accepted the number that succeeded
 * @param unknown the number that failed without being rejected
 * @param applied the number that took effect
 * @param hasRecovered whether a further write was accepted after the space had been freed
 */
public record Burst(String limit, long capacity, long accepted, long unknown, long applied, boolean hasRecovered) {}
