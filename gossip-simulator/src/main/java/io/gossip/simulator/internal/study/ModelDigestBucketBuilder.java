/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.hash.Fingerprints;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.HashRange;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** Builds the digest buckets of protocol version 2 from the state of a modelled member. */
final class ModelDigestBucketBuilder {
    private static final int BUCKET_MEMBERS = Bucket.MOST_MEMBERS;

    private final ModelledMemberStateMatrix model;
    private final long[] fingerprints;

    /** Each member's position in the hash space in the high half and its number in the low half, in ascending order. */
    private final long[] byPlace;

    ModelDigestBucketBuilder(ModelledMemberStateMatrix model) {
        this.model = model;
        this.fingerprints =
                model.identities.stream().mapToLong(NodeIdentity::fingerprint).toArray();
        this.byPlace = IntStream.range(0, fingerprints.length)
                .mapToLong(member -> (long) HashRange.placeOf(fingerprints[member]) << Integer.SIZE | member)
                .sorted()
                .toArray();
    }

    /** Splits a range into parts that each fit one bucket. */
    List<HashRange> divided(HashRange range) {
        return position(range.end()) - position(range.start()) <= BUCKET_MEMBERS
                ? List.of(range)
                : range.halves().stream()
                        .flatMap(half -> divided(half).stream())
                        .toList();
    }

    /** {@return the members in a range that a reader knows, in hash order} */
    int[] members(int reader, HashRange range) {
        return Arrays.stream(byPlace, position(range.start()), position(range.end()))
                .mapToInt(rank -> (int) rank)
                .filter(member -> model.knows(reader, member))
                .toArray();
    }

    private int position(int place) {
        int found = Arrays.binarySearch(byPlace, (long) place << Integer.SIZE);
        return found < 0 ? ~found : found;
    }

    /** Computes the checksum of a bucket. {@code numbers} supplies a value for each index in {@code members}. */
    int check(int[] members, IntToLongFunction numbers) {
        int check = 0;
        for (int i = 0; i < members.length; i++) {
            check += (int) Fingerprints.mix(fingerprints[members[i]] + numbers.applyAsLong(i));
        }
        return check;
    }

    int versionCheck(int reader, int[] members) {
        return check(members, i -> model.version(reader, members[i]));
    }

    Bucket brief(int reader, HashRange range) {
        int[] members = members(reader, range);
        char[] heartbeats = new char[members.length];
        for (int i = 0; i < members.length; i++) {
            heartbeats[i] = model.heartbeat(reader, members[i]);
        }
        return new Bucket.Brief(range, check(members, i -> heartbeats[i]), versionCheck(reader, members), heartbeats);
    }

    Bucket news(int reader, int[] members, Bucket.Brief question) {
        char[] byPosition = new char[members.length];
        char[] heartbeats = new char[members.length];
        long told = 0;
        for (int i = 0; i < members.length; i++) {
            if (model.heartbeat(reader, members[i]) > question.heartbeats()[i]) {
                byPosition[i] = model.heartbeat(reader, members[i]);
                heartbeats[Long.bitCount(told)] = byPosition[i];
                told |= 1L << i;
            }
        }
        return new Bucket.News(
                question.range(),
                members.length,
                check(members, i -> byPosition[i]),
                told,
                Arrays.copyOf(heartbeats, Long.bitCount(told)));
    }

    Bucket numbers(int reader, int[] members, HashRange range) {
        long[] numbers = new long[3 * members.length];
        for (int i = 0; i < members.length; i++) {
            numbers[3 * i] = model.heartbeat(reader, members[i]);
            numbers[3 * i + 2] = model.version(reader, members[i]);
        }
        return new Bucket.Numbers(range, check(members, i -> 0), numbers);
    }
}
