/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

/**
 * A command with what keeps it from being done twice.
 *
 * @param session whose it is; 0 for none
 * @param number its number there; each is used once
 * @param settledBelow no answer to a request with a lower number is needed any more
 * @param command what to do
 */
public record Request(long session, long number, long settledBelow, Command command) {}
