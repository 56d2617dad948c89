/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A received V2 digest, resolved against the local member list: its values for each member, and the ranges in which the
 * two sides differ. A bucket whose checksum fails is ignored. A digest must be resolved before it is processed, because
 * processing can change the member list.
 */
public final class ResolvedCompactDigest {
    private static final int NOWHERE = -1;

    /** An instance is used only within one step, so all engines on a thread share the same arrays. */
    private static final ThreadLocal<Scratch> SCRATCH = ThreadLocal.withInitial(() -> new Scratch(0));

    private static final class Scratch {
        final int[] positions;
        final long[] heartbeats;

        Scratch(int members) {
            positions = new int[members];
            heartbeats = new long[members];
        }

        static Scratch of(int members) {
            Scratch room = SCRATCH.get();
            if (room.positions.length < members) {
                room = new Scratch(HeartbeatValidator.capacityFor(members));
                SCRATCH.set(room);
            }
            return room;
        }
    }

    private final HashOrderedDigestIndex ordered;
    private final Digest.Builder fullEntries;
    private final int[] positions;
    private final long[] heartbeats;
    private int heard;
    private int briefMembers;
    private long ownHeartbeat;
    private boolean showsOwnVersion;
    private final boolean hasEntries;
    private final boolean asksBack;

    private final boolean isWhole;

    /** The responses to the brief buckets in which only heartbeats differ. */
    final List<Bucket> heartbeatReplies = new ArrayList<>();

    /**
     * The ranges for which the peer needs the local versions, because they differ in an unknown way or the peer is
     * ahead.
     */
    final List<HashRange> otherVersions = new ArrayList<>();

    /** The ranges whose checksum failed. */
    final List<HashRange> unread = new ArrayList<>();

    /** The ranges in which the peer lists the full identity of every member. */
    final List<HashRange> named = new ArrayList<>();
    /** The comparison of the items, or null if the digest is not itemized. */
    final @Nullable ItemComparison items;

    ResolvedCompactDigest(Digest digest, HashOrderedDigestIndex ordered) {
        Scratch room = Scratch.of(ordered.size());
        this.ordered = ordered;
        this.positions = room.positions;
        this.heartbeats = room.heartbeats;
        this.hasEntries = digest.size() > 0;
        this.fullEntries = new Digest.Builder(digest.size());
        for (int i = 0; i < digest.size(); i++) {
            fullEntries.add(digest.identity(i), digest.heartbeat(i), digest.lastGcVersion(i), digest.maxVersion(i));
        }
        Buckets buckets = digest.buckets();
        this.isWhole = buckets == null;
        this.asksBack = buckets != null && buckets.asksBack();
        this.items = buckets != null
                        && asksBack
                        && ItemComparison.isItemized(digest, buckets.inOrder(), ordered.ownAddress())
                ? new ItemComparison(ordered, fullEntries)
                : null;
        if (buckets == null) {
            named.add(HashRange.ALL);
            return;
        }
        for (Bucket bucket : buckets.inOrder()) {
            boolean isRead = (items != null && items.read(bucket)) || read(bucket);
            if (!isRead && !isOutdated(bucket)) {
                unread.add(bucket.range());
            }
        }
        if (items != null) {
            items.finish();
            otherVersions.addAll(items.staleRanges);
        }
    }

    /** A bucket of a response fails if the members have changed since the SYN. The next handshake finds the change without names. */
    private boolean isOutdated(Bucket failed) {
        return asksBack && hasEntries && failed.range().bits() < HashRange.MOST_BITS && ordered.usesItems();
    }

    /** Returns the number of members in the brief buckets, whether or not they could be read. */
    int briefMembers() {
        return briefMembers;
    }

    /** Returns the members for which the digest has all three numbers, as a V0 digest would. */
    public Digest fullEntries() {
        return fullEntries.build();
    }

    /** Returns whether the digest has no buckets, like that of a joining member. */
    public boolean isWhole() {
        return isWhole;
    }

    /** Returns whether the sender expects a SYN-ACK in return. */
    public boolean asksBack() {
        return asksBack;
    }

    /** Returns whether the digest has only heartbeats, so that no reply is needed. */
    public boolean needsNoReply() {
        return !hasEntries && !asksBack && named.isEmpty();
    }

    /** Returns whether the digest shows the versions of any member, or that its sender does not know a member. */
    boolean showsVersions() {
        return !named.isEmpty() || fullEntries().size() > 0;
    }

    /** Returns the number of other members for which the digest has only a heartbeat. */
    public int heard() {
        return heard;
    }

    /** Returns the slot of one of the members that {@link #heard} counts. */
    public int slot(int i) {
        return ordered.slot(positions[i]);
    }

    /** Returns the identity of that member. */
    public NodeIdentity identity(int i) {
        return ordered.node(positions[i]).identity();
    }

    /** Returns the full, unsigned heartbeat of that member. */
    public long heartbeat(int i) {
        return heartbeats[i];
    }

    /**
     * Returns the peer's value of the local heartbeat if its version of this node is a current or former one, and
     * otherwise 0.
     */
    public long ownHeartbeat() {
        return ownHeartbeat;
    }

    /**
     * Returns whether the peer has the current local max version. A heartbeat response never shows that, because it
     * responds to an earlier SYN.
     */
    public boolean showsOwnVersion() {
        return showsOwnVersion;
    }

    /** Visits the states in the brief buckets whose versions equal the local ones. Call it before the member list changes. */
    public void forEachWithSameVersions(Consumer<NodeState> visitor) {
        for (Bucket bucket : heartbeatReplies) {
            int end = ordered.end(bucket.range());
            for (int at = ordered.start(bucket.range()); at < end; at++) {
                visitor.accept(ordered.node(at));
            }
        }
    }

    /** Returns whether the sender is certainly among the resolved members. */
    public boolean includesSender() {
        return hasEntries || unread.isEmpty();
    }

    /**
     * Returns whether {@link #heard} covers all members that the sender of a SYN lists, and so the sender too. A sender
     * that omits a bucket lists itself individually.
     */
    public boolean heardAllListed() {
        return heard > 0 && fullEntries().size() == 0 && unread.isEmpty();
    }

    private boolean read(Bucket bucket) {
        int start = ordered.start(bucket.range());

        return switch (bucket) {
            case Bucket.Brief brief -> {
                briefMembers += brief.heartbeats().length;
                yield ordered.hasExactly(bucket.range(), start, brief.heartbeats().length) && brief(brief, start);
            }
            case Bucket.News answer ->
                ordered.hasExactly(bucket.range(), start, answer.members()) && news(answer, start);
            case Bucket.Numbers numbers ->
                ordered.hasExactly(bucket.range(), start, numbers.members()) && numbers(numbers, start);
            case Bucket.Names _ -> {
                named.add(bucket.range());
                yield true;
            }
        };
    }

    private boolean brief(Bucket.Brief brief, int start) {
        char[] lowBits = brief.heartbeats();
        int check = 0;
        long lagging = 0;
        for (int i = 0; i < lowBits.length; i++) {
            int lead = ordered.lead(start + i, lowBits[i]);
            // Branch-free, because the CPU cannot predict which members lag.
            lagging |= (long) (lead >>> (Integer.SIZE - 1)) << i;
            check += guess(i, start + i, lead);
        }
        if (check != brief.check()) {
            return false;
        }
        boolean sameVersions = brief.versionCheck() == ordered.versionCheck(start, start + lowBits.length);
        long own = ordered.ownBit(start, lowBits.length);
        keep(lowBits.length, own == 0 ? NOWHERE : Long.numberOfTrailingZeros(own), sameVersions);
        if (sameVersions) {
            showsOwnVersion |= own != 0;
            // The local heartbeat is sent even if it is lower, which refutes a forged one.
            heartbeatReplies.add(ordered.news(brief.range(), start, lowBits.length, lagging | own));
        } else {
            otherVersions.add(brief.range());
        }
        return true;
    }

    private boolean news(Bucket.News answer, int start) {
        int check = ordered.memberCheck(start, start + answer.members());
        int count = 0;
        for (long left = answer.told(); left != 0; left &= left - 1) {
            int at = start + Long.numberOfTrailingZeros(left);
            check += guess(count, at, ordered.lead(at, answer.heartbeats()[count])) - ordered.memberCheck(at, at + 1);
            count++;
        }
        if (check != answer.check()) {
            return false;
        }
        long own = ordered.ownBit(start, answer.members()) & answer.told();
        keep(count, own == 0 ? NOWHERE : Long.bitCount(answer.told() & (own - 1)), true);
        return true;
    }

    /** Stores an unconfirmed heartbeat after the confirmed ones, and returns its contribution to the checksum. */
    private int guess(int i, int at, int lead) {
        long heartbeat = ordered.heartbeat(at) + lead;
        positions[heard + i] = at;
        heartbeats[heard + i] = heartbeat;
        return ordered.check(at, heartbeat);
    }

    /** Confirms the guessed heartbeats, and separates the local node's from them. */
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
        if (bucket.check() != ordered.memberCheck(start, start + bucket.members())) {
            return false;
        }
        long[] numbers = bucket.numbers();
        boolean hasMore = false;
        for (int i = 0; i < bucket.members(); i++) {
            NodeState node = ordered.node(start + i);
            long maxVersion = numbers[3 * i + 2];
            fullEntries.add(node.identity(), numbers[3 * i], numbers[3 * i + 1], maxVersion);
            hasMore |= ordered.lacks(start + i, maxVersion);
        }
        if (hasMore) {
            otherVersions.add(bucket.range());
        }
        return true;
    }
}
