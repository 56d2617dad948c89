/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.snapshot;

import static io.gossip.eventbus.internal.snapshot.BinarySearch.firstIndex;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.identity.Utf8;
import io.gossip.eventbus.MemberPicture;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;

/**
 * All members of a picture in identity order, cut into chunks of {@value #CHUNK}. Putting another in the place of one
 * copies its chunk and the list of chunks, 200 references of 10,000; whoever comes or goes costs a pass over all.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class MemberTable extends AbstractList<MemberPicture> implements RandomAccess {
    public static final int CHUNK = 64;

    private final MemberPicture[][] chunks; // all but the last are full
    private final int size;

    private MemberTable(MemberPicture[][] chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    /** Copies the members, each identity once, in any order. */
    public static MemberTable of(List<MemberPicture> members) {
        MemberPicture[] sorted = members.toArray(new MemberPicture[0]);
        Arrays.sort(sorted, Comparator.comparing(MemberPicture::identity));
        MemberPicture[][] chunks = new MemberPicture[(sorted.length + CHUNK - 1) / CHUNK][];
        for (int i = 0; i < chunks.length; i++) {
            chunks[i] = Arrays.copyOfRange(sorted, i * CHUNK, Math.min(sorted.length, (i + 1) * CHUNK));
        }
        return new MemberTable(chunks, sorted.length);
    }

    /** The table with another picture of a member that it has. */
    public MemberTable with(int index, MemberPicture member) {
        if (get(index) == member) {
            return this;
        }
        MemberPicture[][] changed = chunks.clone();
        MemberPicture[] chunk = changed[index / CHUNK].clone();
        chunk[index % CHUNK] = member;
        changed[index / CHUNK] = chunk;
        return new MemberTable(changed, size);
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

    /** Where a member stands; negative if it is not there. */
    public int indexOf(NodeIdentity identity) {
        int at = firstIndex(0, size, i -> get(i).identity().compareTo(identity) >= 0);
        return at < size && get(at).identity().equals(identity) ? at : -1;
    }

    /**
     * The member that a name means: of several generations the live one, or else the highest. The highest alone would do if
     * clocks were never set back.
     */
    public Optional<MemberPicture> named(String nodeId) {
        int from = firstIndex(0, size, i -> Utf8.compare(get(i).identity().nodeId(), nodeId) >= 0);
        int to = firstIndex(0, size, i -> Utf8.compare(get(i).identity().nodeId(), nodeId) > 0);
        return subList(from, to).stream().reduce((low, high) -> low.isLive() && !high.isLive() ? low : high);
    }
}
