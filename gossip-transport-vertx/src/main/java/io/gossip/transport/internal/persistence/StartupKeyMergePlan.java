/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The keys with which a node starts, merged from its persisted state and its current configuration. A key whose
 * configured value has changed since the last start gets that value. Any other key keeps the state that it had when the
 * node stopped.
 *
 * @param initial the keys that the configuration decides, in its order
 * @param restored the keys that the persisted state decides, in the order in which they were written; a time to
 *     live begins at this start
 * @param records the records that must be durable before the new generation is announced
 */
public record StartupKeyMergePlan(
        Map<String, String> initial, List<MemberMemory.Key> restored, List<MemberRecord> records) {
    public static StartupKeyMergePlan of(
            MemberMemory memory,
            NodeIdentity self,
            String clusterId,
            Map<String, String> configured,
            Duration grace,
            Instant now) {
        Map<String, String> initial = new LinkedHashMap<>();
        configured.forEach((key, value) -> {
            if (!value.equals(memory.configured().get(key))) {
                initial.put(key, value);
            }
        });
        List<MemberRecord> records = new ArrayList<>();
        records.add(new MemberRecord.OwnedBy(new MemberMemory.Owner(clusterId, self.nodeId())));
        records.add(new MemberRecord.GenerationUsed(self.generation()));
        List<MemberMemory.Key> restored = new ArrayList<>();
        for (MemberMemory.Key key : memory.keys()) {
            if (isExpired(key, grace, now) || isWithdrawn(key, memory.configured(), configured)) {
                records.add(new MemberRecord.KeyGone(key.key()));
            } else if (!initial.containsKey(key.key())) {
                if (key.collectedSince().isPresent()) {
                    // The key gets a full grace period in this run, which another restart must not shorten.
                    MemberMemory.Key renewed = new MemberMemory.Key(key.key(), key.value(), Optional.of(now));
                    restored.add(renewed);
                    records.add(new MemberRecord.KeySet(renewed));
                } else {
                    restored.add(key);
                }
            }
        }
        initial.forEach((key, value) ->
                records.add(new MemberRecord.KeySet(new MemberMemory.Key(key, value, Optional.empty()))));
        // This record goes last, so that after an interrupted start the configuration still counts as changed.
        records.add(new MemberRecord.Configured(configured));
        return new StartupKeyMergePlan(initial, restored, records);
    }

    private static boolean isExpired(MemberMemory.Key key, Duration grace, Instant now) {
        return key.collectedSince()
                .map(since -> !now.isBefore(since.plus(grace)))
                .orElse(false);
    }

    // The key existed only because it was configured, and it no longer is.
    private static boolean isWithdrawn(
            MemberMemory.Key key, Map<String, String> previous, Map<String, String> configured) {
        return !configured.containsKey(key.key()) && key.value().equals(previous.get(key.key()));
    }
}
