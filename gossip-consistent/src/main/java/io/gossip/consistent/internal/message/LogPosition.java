/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

/**
 * How far a log reaches, in three numbers that never fall along it. A log that is lower in any of them lacks an entry.
 *
 * <p>Term and index alone would not tell: a replica that resumes from an older copy of its log uses the same terms and indexes
 * again. Its configuration stays old, however many entries it adds.
 *
 * @param membersIndex the index of the last configuration
 */
public record LogPosition(long term, long index, long membersIndex) {
    public static final LogPosition START = new LogPosition(0, 0, 0);

    /** {@return false if a log that ends here cannot have all entries up to another position} */
    public boolean covers(LogPosition other) {
        return term >= other.term && index >= other.index && membersIndex >= other.membersIndex;
    }

    /** {@return the lowest position that covers both} */
    public LogPosition max(LogPosition other) {
        return new LogPosition(
                Math.max(term, other.term), Math.max(index, other.index), Math.max(membersIndex, other.membersIndex));
    }
}
