/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.protocolv2;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.slots.SlotArrays;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;

/**
 * A digest of version 2, read with our roster: what it tells of whom, and where the two sides differ. Nothing is taken from a
 * bucket whose check fails. It is read before anything that it tells is taken in, for that may change the roster.
 */
public final class ResolvedDigest {
    private static final int NOWHERE = -1;

    /** A reading ends within the step that began it, so all engines on a thread fill the same arrays. */
    private static final ThreadLocal<Room> ROOM = ThreadLocal.withInitial(() -> new Room(0));

    private static final class Room {
        final int[] positions;
        final long[] heartbeats;

        Room(int members) {
            positions = new int[members];
            heartbeats = new long[members];
        }

        static Room of(int members) {
            Room room = ROOM.get();
            if (room.positions.length < members) {
                room = new Room(SlotArrays.roomFor(members));
                ROOM.set(room);
            }
            return room;
        }
    }

    private final HashOrderedMembers roster;
    private final Digest.Builder numbered;
    private final int[] positions;
    private final long[] heartbeats;
    private int heard;
    private long ownHeartbeat;
    private boolean showsOwnVersion;
    private final boolean hasEntries;
    private final boolean asksBack;

    /** Whether it has no buckets, as that of a newcomer. */
    final boolean isWhole;

    /** Our answers to the brief buckets in which only heartbeats differ. */
    final List<Bucket> news = new ArrayList<>();

    /** Where the peer needs our versions: they differ from its own in an unknown way, or it has more. */
    final List<HashRange> otherVersions = new ArrayList<>();

    /** Where the check failed. */
    final List<HashRange> unread = new ArrayList<>();

    /** Where the peer names all that it lists. */
    final List<HashRange> named = new ArrayList<>();

    ResolvedDigest(Digest digest, HashOrderedMembers roster) {
        Room room = Room.of(roster.size());
        this.roster = roster;
        this.positions = room.positions;
        this.heartbeats = room.heartbeats;
        this.hasEntries = digest.size() > 0;
        this.numbered = new Digest.Builder(digest.size());
        for (int i = 0; i < digest.size(); i++) {
            numbered.add(digest.identity(i), digest.heartbeat(i), digest.lastGcVersion(i), digest.maxVersion(i));
        }
        Buckets buckets = digest.buckets();
        this.isWhole = buckets == null;
        this.asksBack = buckets != null && buckets.asksBack();
        if (buckets == null) {
            named.add(HashRange.ALL);
            return;
        }
        for (Bucket bucket : buckets.inOrder()) {
            if (!read(bucket)) {
                unread.add(bucket.range());
            }
        }
    }

    /** The members of whom it tells all three numbers, as a digest of version 0 would. */
    public Digest numbered() {
        return numbered.build();
    }

    /** Whether its sender waits for a SYN-ACK in return. */
    public boolean asksBack() {
        return asksBack;
    }

    /** Whether it tells of heartbeats alone, so that nothing follows from it for the peer. */
    public boolean isAllSaid() {
        return !hasEntries && !asksBack && named.isEmpty();
    }

    /** Whether it tells the versions of any member, or that its sender does not know one. */
    public boolean showsVersions() {
        return !named.isEmpty() || numbered().size() > 0;
    }

    /** Of how many other members it tells the heartbeat alone. */
    public int heard() {
        return heard;
    }

    /** The slot of one of those who were {@link #heard}, counted from 0. */
    public int slot(int i) {
        return roster.slot(positions[i]);
    }

    /** Who that is. */
    public NodeIdentity identity(int i) {
        return roster.node(positions[i]).identity();
    }

    /** Its heartbeat, whole and unsigned. */
    public long heartbeat(int i) {
        return heartbeats[i];
    }

    /** What the peer has of our heartbeat, if its version of us is one that we have or had; else 0. */
    public long ownHeartbeat() {
        return ownHeartbeat;
    }

    /** Whether the peer has our present max version. News never shows that: it answers a question of some time ago. */
    public boolean showsOwnVersion() {
        return showsOwnVersion;
    }

    /** Whether its sender is surely among those of whom something was read. */
    public boolean includesSender() {
        return hasEntries || unread.isEmpty();
    }

    /** Whether all whom the sender of a question lists were {@link #heard}, and so itself: who leaves a bucket out names itself. */
    public boolean heardAllListed() {
        return heard > 0 && numbered().size() == 0 && unread.isEmpty();
    }

    private boolean read(Bucket bucket) {
        int start = roster.start(bucket.range());

        if (bucket instanceof Bucket.Brief brief) {
            return roster.hasExactly(bucket.range(), start, brief.heartbeats().length) && brief(brief, start);
        }
        if (bucket instanceof Bucket.News answer) {
            return roster.hasExactly(bucket.range(), start, answer.members()) && news(answer, start);
        }
        if (bucket instanceof Bucket.Numbers numbers) {
            return roster.hasExactly(bucket.range(), start, numbers.members()) && numbers(numbers, start);
        }
        named.add(bucket.range());
        return true;
    }

    private boolean brief(Bucket.Brief brief, int start) {
        char[] lowBits = brief.heartbeats();
        int check = 0;
        long lagging = 0;
        for (int i = 0; i < lowBits.length; i++) {
            int lead = roster.lead(start + i, lowBits[i]);
            // Without a branch: it would be taken for every other member, and no processor foresees for which.
            lagging |= (long) (lead >>> (Integer.SIZE - 1)) << i;
            check += guess(i, start + i, lead);
        }
        if (check != brief.check()) {
            return false;
        }
        boolean sameVersions = brief.versionCheck() == roster.versionCheck(start, start + lowBits.length);
        long own = roster.ownBit(start, lowBits.length);
        keep(lowBits.length, own == 0 ? NOWHERE : Long.numberOfTrailingZeros(own), sameVersions);
        if (sameVersions) {
            showsOwnVersion |= own != 0;
            // Our own heartbeat is told even if it is lower: that refutes a lie about it.
            news.add(roster.news(brief, start, lagging | own));
        } else {
            otherVersions.add(brief.range());
        }
        return true;
    }

    private boolean news(Bucket.News answer, int start) {
        int check = roster.memberCheck(start, start + answer.members());
        int count = 0;
        for (long left = answer.told(); left != 0; left &= left - 1) {
            int at = start + Long.numberOfTrailingZeros(left);
            check += guess(count, at, roster.lead(at, answer.heartbeats()[count])) - roster.memberCheck(at, at + 1);
            count++;
        }
        if (check != answer.check()) {
            return false;
        }
        long own = roster.ownBit(start, answer.members()) & answer.told();
        keep(count, own == 0 ? NOWHERE : Long.bitCount(answer.told() & (own - 1)), true);
        return true;
    }

    /** Notes a heartbeat behind those that count; returns what it adds to the check. */
    private int guess(int i, int at, int lead) {
        long heartbeat = roster.heartbeat(at) + lead;
        positions[heard + i] = at;
        heartbeats[heard + i] = heartbeat;
        return roster.check(at, heartbeat);
    }

    /** Lets the guesses count, and takes the one about ourselves out of them. */
    private void keep(int guesses, int ownGuess, boolean sameVersions) {
        int own = heard + ownGuess;
        heard += guesses;
        if (ownGuess != NOWHERE) {
            ownHeartbeat = sameVersions ? heartbeats[own] : 0;
            heard--;
            positions[own] = positions[heard];
            heartbeats[own] = heartbeats[heard];
        }
    }

    private boolean numbers(Bucket.Numbers bucket, int start) {
        if (bucket.check() != roster.memberCheck(start, start + bucket.members())) {
            return false;
        }
        long[] numbers = bucket.numbers();
        boolean hasMore = false;
        for (int i = 0; i < bucket.members(); i++) {
            NodeState node = roster.node(start + i);
            long maxVersion = numbers[3 * i + 2];
            numbered.add(node.identity(), numbers[3 * i], numbers[3 * i + 1], maxVersion);
            hasMore |= Long.compareUnsigned(maxVersion, node.maxVersion()) > 0
                    && !roster.isReplaced(roster.slot(start + i));
        }
        if (hasMore) {
            otherVersions.add(bucket.range());
        }
        return true;
    }
}
