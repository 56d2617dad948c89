/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.snapshot.EntryChunk;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.DataDigest;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The field {@code values} of a listed member: its keys with a prefix, without tombstones and versions.
 *
 * <p>The digest follows from the previous one by the entries that differ, so a change hashes one entry however many
 * are listed.
 *
 * @param chunks the entries in UTF-8 order of their keys, among tombstones
 * @param sum the digest of the keys and values
 * @param digest the same for this member alone, so that a key that moves to another member changes the list's tag
 */
record MemberValues(List<EntryChunk> chunks, DataDigest sum, DataDigest digest) {
    private static final Function<List<KeyMutation>, SharedResponseChunks> JSON = MemberValues::fields;

    /** Returns the values of a member, given those of an earlier snapshot of it, if there are any. */
    static MemberValues of(MemberPicture member, String prefix, @Nullable MemberValues earlier) {
        List<EntryChunk> chunks = find(member, prefix);
        List<EntryChunk> known = earlier == null ? List.of() : earlier.chunks;
        DataDigest sum = (earlier == null ? DataDigest.EMPTY : earlier.sum)
                .plus(difference(entriesOnlyIn(known, chunks), entriesOnlyIn(chunks, known)));
        NodeIdentity id = member.identity();
        return new MemberValues(
                chunks,
                sum,
                DataDigest.of(
                        id.nodeId(),
                        Long.toUnsignedString(id.generation()),
                        sum.tag().text()));
    }

    /**
     * The encoded field.
     *
     * @param chunks the entries that it shows
     * @param json the field with a comma before it
     */
    record Field(List<EntryChunk> chunks, SharedResponseChunks json) {}

    /** Encodes the field. The prefix can cut the first and the last chunk, whose JSON only the earlier field has kept. */
    static Field field(MemberPicture member, String prefix, @Nullable Field earlier) {
        List<EntryChunk> chunks = new ArrayList<>(find(member, prefix));
        if (earlier != null && !earlier.chunks.isEmpty() && !chunks.isEmpty()) {
            reuse(chunks, 0, earlier.chunks.getFirst());
            reuse(chunks, chunks.size() - 1, earlier.chunks.getLast());
        }
        List<SharedResponseChunks> parts = new ArrayList<>(chunks.size());
        for (EntryChunk chunk : chunks) {
            parts.add(chunk.derive(JSON));
        }
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append(",\"values\":{");
        target.appendElements(parts);
        target.write('}');
        return new Field(chunks, target.finish());
    }

    private static void reuse(List<EntryChunk> chunks, int at, EntryChunk earlier) {
        if (chunks.get(at).entries().equals(earlier.entries())) {
            chunks.set(at, earlier);
        }
    }

    private static SharedResponseChunks fields(List<KeyMutation> entries) {
        return Utf8JsonWriter.elements(
                KeyQuery.withoutTombstones(entries),
                (json, entry) -> Utf8JsonWriter.field(json, entry.key(), entry.value()));
    }

    private static List<EntryChunk> find(MemberPicture member, String prefix) {
        // Only a prefix that is shorter than that of the reserved keys can match some that it must hide.
        boolean hidesNothing = ReservedKeys.isReserved(prefix) || !ReservedKeys.PREFIX.startsWith(prefix);
        return new KeyQuery(prefix, hidesNothing, Optional.empty(), KeyQuery.ALL)
                .in(member)
                .chunks();
    }

    private static List<KeyMutation> entriesOnlyIn(List<EntryChunk> chunks, List<EntryChunk> others) {
        Set<EntryChunk> shared = new HashSet<>(others);
        List<KeyMutation> entries = new ArrayList<>();
        for (EntryChunk chunk : chunks) {
            if (!shared.contains(chunk)) {
                entries.addAll(chunk.entries());
            }
        }
        return entries;
    }

    /** Skips the entries that both lists begin or end with. */
    private static DataDigest difference(List<KeyMutation> before, List<KeyMutation> after) {
        int common = Math.min(before.size(), after.size());
        int head = 0;
        while (head < common && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < common
                && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        return sum(after.subList(head, after.size() - tail)).minus(sum(before.subList(head, before.size() - tail)));
    }

    private static DataDigest sum(List<KeyMutation> entries) {
        DataDigest sum = DataDigest.EMPTY;
        for (KeyMutation entry : entries) {
            if (entry.status() != EntryStatus.TOMBSTONE) {
                sum = sum.plus(DataDigest.of(entry.key(), entry.value()));
            }
        }
        return sum;
    }
}
