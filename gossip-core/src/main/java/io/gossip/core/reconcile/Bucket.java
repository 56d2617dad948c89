/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

/**
 * A compact summary of the members of one hash range, as part of a V2 digest. A bucket omits their identities and lists their
 * values in the order of their hash positions, so only a receiver with the same members can interpret it. A checksum
 * tells the receiver whether that is the case.
 *
 * <p><b>Threads:</b> immutable, provided that the arrays are not modified. {@code equals} compares arrays by reference.
 */
public sealed interface Bucket {
    /** The maximum number of members in a bucket that omits identities. */
    int MOST_MEMBERS = Long.SIZE;

    /** {@return the hash range of the members in this bucket} */
    HashRange range();

    /**
     * The form that a SYN uses, which takes two bytes per member.
     *
     * @param range the hash range of the members
     * @param check the checksum of the members and their full heartbeats
     * @param versionCheck the checksum of the members and their max versions
     * @param heartbeats the low 16 bits of each heartbeat
     */
    record Brief(HashRange range, int check, int versionCheck, char[] heartbeats) implements Bucket {}

    /**
     * The usual response: the members and versions matched those of the request, and some heartbeats are higher.
     *
     * @param range the hash range of the members
     * @param members the number of members in the range
     * @param check the checksum of the members and the full values of the included heartbeats
     * @param told one bit per member, starting at the lowest, which is set if its heartbeat is included
     * @param heartbeats the low 16 bits of each included heartbeat
     */
    record News(HashRange range, int members, int check, long told, char[] heartbeats) implements Bucket {}

    /**
     * The form with full heartbeats and versions, which is used when a max version differs.
     *
     * @param range the hash range of the members
     * @param check the checksum of the members
     * @param numbers the heartbeat, last GC version and max version of each member in turn, unsigned
     */
    record Numbers(HashRange range, int check, long[] numbers) implements Bucket {
        /** {@return the number of members in this bucket} */
        public int members() {
            return numbers.length / 3;
        }
    }

    /**
     * The form that is used when the member lists differ. It states that all of the sender's members in the range are
     * among the entries of the digest.
     *
     * @param range the hash range of the members
     */
    record Names(HashRange range) implements Bucket {}
}
