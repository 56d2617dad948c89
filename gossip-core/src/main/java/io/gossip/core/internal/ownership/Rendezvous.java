/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.ownership;

import io.gossip.core.internal.hash.Fingerprints;
import io.gossip.core.internal.text.Utf8;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Assigns keys to named candidates by rendezvous hashing: the candidate with the highest score for a key owns it. A score
 * depends only on the key and one name, so adding or removing a candidate moves only the keys that it gains or loses.
 *
 * <p>The function is frozen, because members of different releases and programs in other languages must agree on it.
 * {@code docs/internals/protocol.md} specifies it. Names are hashed in advance, so a lookup takes one pass over an array.
 *
 * <p><b>Threads:</b> immutable.
 *
 * @param <T> the type of the candidates
 */
public final class Rendezvous<T> {
    /** Sorted by name, which breaks ties. */
    private final List<T> candidates;

    private final long[] nameHashes;

    private Rendezvous(List<T> candidates, long[] nameHashes) {
        this.candidates = candidates;
        this.nameHashes = nameHashes;
    }

    /**
     * Prepares lookups among some candidates.
     *
     * @param candidates copied; their order does not matter
     * @param name returns the unique name of a candidate, such as its node ID
     */
    public static <T> Rendezvous<T> of(Collection<T> candidates, Function<? super T, String> name) {
        List<T> sorted = candidates.stream()
                .sorted((left, right) -> Utf8.compare(name.apply(left), name.apply(right)))
                .toList();
        return new Rendezvous<>(
                sorted, sorted.stream().map(name).mapToLong(Rendezvous::hash).toArray());
    }

    /** {@return the hash of a key or a name} An unpaired surrogate counts as a question mark. */
    public static long hash(String text) {
        return Fingerprints.of(text);
    }

    static long score(long keyHash, long nameHash) {
        return Fingerprints.mix(keyHash + nameHash);
    }

    /** {@return the number of candidates} */
    public int size() {
        return nameHashes.length;
    }

    /**
     * Finds the owner of a key.
     *
     * @param keyHash the {@link #hash} of the key
     * @throws IllegalStateException if there are no candidates
     */
    public T owner(long keyHash) {
        if (nameHashes.length == 0) {
            throw new IllegalStateException("Cannot find the owner of a key, because this Rendezvous has no candidates."
                    + " Call owner() only if size() is above 0");
        }
        int best = 0;
        long bestScore = 0;
        for (int i = 0; i < nameHashes.length; i++) {
            long score = score(keyHash, nameHashes[i]);
            if (Long.compareUnsigned(score, bestScore) > 0) {
                best = i;
                bestScore = score;
            }
        }
        return candidates.get(best);
    }

    /**
     * Finds the first owners of a key: the best candidate of each zone, then the second best of each zone, and so on. The
     * result starts with the {@link #owner}, and is a prefix of the result for any greater count.
     *
     * @param keyHash the {@link #hash} of the key
     * @param count the number of owners, at least 1
     * @param zone returns the zone of a candidate; one without a zone counts as a zone of its own
     * @return an unmodifiable list, which is shorter than {@code count} if there are fewer candidates
     * @throws IllegalArgumentException if {@code count} is less than 1
     */
    public List<T> owners(long keyHash, int count, Function<? super T, Optional<String>> zone) {
        if (count < 1) {
            throw new IllegalArgumentException("The number of owners must be at least 1, but is " + count);
        }
        record Ranked<C>(C candidate, int round) {}
        Map<String, Integer> takenByZone = new HashMap<>();
        List<Ranked<T>> ranked = new ArrayList<>();
        for (T candidate : ranking(keyHash)) {
            int round = zone.apply(candidate)
                    .map(name -> takenByZone.merge(name, 1, Integer::sum))
                    .orElse(1);
            ranked.add(new Ranked<>(candidate, round));
        }
        ranked.sort(Comparator.comparingInt(Ranked::round));
        return ranked.stream().limit(count).map(Ranked::candidate).toList();
    }

    private List<T> ranking(long keyHash) {
        return IntStream.range(0, size())
                .boxed()
                .sorted((left, right) ->
                        Long.compareUnsigned(score(keyHash, nameHashes[right]), score(keyHash, nameHashes[left])))
                .map(candidates::get)
                .toList();
    }
}
