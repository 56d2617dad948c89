/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.wire;

/**
 * The reason why a datagram was rejected.
 *
 * @param error the kind of defect
 * @param offset the zero-based offset of the defect in the datagram; for a defect inside a block, the offset of that
 *     block
 * @param reason a one-line description for humans
 */
public record Malformed(DecodeError error, int offset, String reason) {}
