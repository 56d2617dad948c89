/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

/**
 * What a digest of version 2 says of the members in one range. It does not name them: it speaks of them in the order of their
 * places, and only a reader that lists the same members can tell who is meant. A check lets it find out whether it does.
 *
 * <p><b>Threads:</b> immutable, as long as nobody writes to the arrays; these are compared by reference.
 */
public sealed interface Bucket {
    /** Most members that a bucket speaks of without their names. */
    int MOST_MEMBERS = Long.SIZE;

    /** {@return whom it is about} */
    HashRange range();

    /**
     * The usual question, two bytes for a member.
     *
     * @param range whom it is about
     * @param check of the members and their whole heartbeats
     * @param versionCheck of the members and their max versions
     * @param heartbeats the low 16 bits of each
     */
    record Brief(HashRange range, int check, int versionCheck, char[] heartbeats) implements Bucket {}

    /**
     * The usual answer: members and versions were as in the question, and some heartbeats are greater.
     *
     * @param range whom it is about
     * @param members how many there are
     * @param check of the members and the whole heartbeats that are told
     * @param told a bit for each member, from the lowest: whether its heartbeat is told
     * @param heartbeats the low 16 bits of each that is
     */
    record News(HashRange range, int members, int check, long told, char[] heartbeats) implements Bucket {}

    /**
     * For when a version differs.
     *
     * @param range whom it is about
     * @param check of the members
     * @param numbers heartbeat, last GC version and max version of one member after the other, unsigned
     */
    record Numbers(HashRange range, int check, long[] numbers) implements Bucket {
        /** {@return how many members it speaks of} */
        public int members() {
            return numbers.length / 3;
        }
    }

    /**
     * For when the members differ: all that the sender lists in the range are among the entries of the digest.
     *
     * @param range whom it is about
     */
    record Names(HashRange range) implements Bucket {}
}
