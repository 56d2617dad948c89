/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import static io.gossip.eventbus.internal.snapshot.PredicateBinarySearch.firstIndex;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Utf8;
import io.gossip.eventbus.MemberPicture;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;

/**
 * An immutable list of a snapshot's members in identity order, split into chunks of {@value #CHUNK}. Replacing a member
 * copies its chunk and the list of chunks, which is about 200 references for 10,000 members. Adding or removing a
 * member rebuilds the table.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class ImmutableSortedMemberTable extends AbstractList<MemberPicture> implements RandomAccess {
    public static final int CHUNK = 64;

    private final MemberPicture[][] chunks; // all but the last are full
    private final int size;

    private ImmutableSortedMemberTable(MemberPicture[][] chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    /** Creates a table from members with distinct identities, in any order. */
    public static ImmutableSortedMemberTable of(List<MemberPicture> members) {
        MemberPicture[] sorted = members.toArray(new MemberPicture[0]);
        Arrays.sort(sorted, Comparator.comparing(MemberPicture::identity));
        MemberPicture[][] chunks = new MemberPicture[(sorted.length + CHUNK - 1) / CHUNK][];
        for (int i = 0; i < chunks.length; i++) {
            chunks[i] = Arrays.copyOfRange(sorted, i * CHUNK, Math.min(sorted.length, (i + 1) * CHUNK));
        }
        return new ImmutableSortedMemberTable(chunks, sorted.length);
    }

    /** Returns the table with a newer snapshot of the member at an index. */
    public ImmutableSortedMemberTable with(int index, MemberPicture member) {
        if (get(index) == member) {
            return this;
        }
        MemberPicture[][] changed = chunks.clone();
        MemberPicture[] chunk = changed[index / CHUNK].clone();
        chunk[index % CHUNK] = member;
        changed[index / CHUNK] = chunk;
        return new ImmutableSortedMemberTable(changed, size);
    }

    @Override
    public MemberPicture get(int index) {
        Objects.checkIndex(index, size);
        return chunks[index / CHUNK][index % CHUNK];
    }

    @Override
    public int size() {
        return size;
    }

    /** Returns the index of a member, or -1 if it is absent. */
    public int indexOf(NodeIdentity identity) {
        int at = firstIndex(0, size, i -> get(i).identity().compareTo(identity) >= 0);
        return at < size && get(at).identity().equals(identity) ? at : -1;
    }

    /**
     * Finds a member by its node id. Of several generations, this prefers a live one, and then the highest. The highest
     * is not always the newest, because clocks can be set back.
     */
    public Optional<MemberPicture> findByNodeId(String nodeId) {
        int from = firstIndex(0, size, i -> Utf8.compare(get(i).identity().nodeId(), nodeId) >= 0);
        MemberPicture best = null;
        for (int i = from; i < size && get(i).identity().nodeId().equals(nodeId); i++) {
            if (best == null || !best.isLive() || get(i).isLive()) {
                best = get(i);
            }
        }
        return Optional.ofNullable(best);
    }
}
