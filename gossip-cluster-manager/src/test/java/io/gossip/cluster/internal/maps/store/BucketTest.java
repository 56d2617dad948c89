/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BucketTest {
    @Test
    void agreesWithAPlainMapWhileItGrowsAndShrinks() {
        SplittableRandom random = new SplittableRandom(1);
        Bucket bucket = new Bucket();
        Map<QualifiedMapKey, VersionedMapEntry> model = new HashMap<>();
        long hash = 0;
        for (int step = 0; step < 2_000; step++) {
            QualifiedMapKey key = new QualifiedMapKey("m", "key " + random.nextInt(50));
            VersionedMapEntry current = model.remove(key);
            boolean isShrinking = step / 400 % 2 == 1;
            if (!isShrinking && random.nextInt(4) > 0) {
                VersionedMapEntry entry =
                        new VersionedMapEntry(current == null ? key : current.key(), null, step, 0, 0, 1, step);
                model.put(key, entry);
                hash ^= bucket.put(entry);
            } else if (current != null) {
                hash ^= bucket.remove(key);
            }

            List<Long> expected =
                    model.values().stream().map(VersionedMapEntry::fingerprint).toList();
            List<Long> fingerprints = new ArrayList<>();
            bucket.forEachFingerprint(fingerprints::add);
            assertThat(fingerprints)
                    .containsExactlyInAnyOrderElementsOf(expected)
                    .hasSize(bucket.size());
            assertThat(hash).isEqualTo(expected.stream().reduce(0L, (one, other) -> one ^ other));
            assertThat(bucket.get(key)).isSameAs(model.get(key));
            assertThat(bucket.select(fingerprint -> fingerprint < 0))
                    .containsExactlyInAnyOrderElementsOf(model.values().stream()
                            .filter(entry -> entry.fingerprint() < 0)
                            .toList());
        }
    }
}
