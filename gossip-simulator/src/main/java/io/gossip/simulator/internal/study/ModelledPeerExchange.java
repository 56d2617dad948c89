/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.internal.wire.DatagramWriter;
import io.gossip.core.internal.wire.MessageType;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.ByteBudget;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.reconcile.NodeHead;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One step of a modelled member's exchange with an engine: builds a SYN or a push, or processes a digest and builds the
 * response.
 */
final class ModelledPeerExchange {
    static final int DATAGRAM_BYTES = 65_507;

    // Upper bounds for the values that occur in the model.
    private static final int BUCKET_BYTES = 16;
    private static final int NUMBERS_BYTES = 5;

    private final ModelledMemberStateMatrix model;
    private final ModelDigestBucketBuilder buckets;
    private final DatagramWriter writer;
    private final int sender;
    private final int engine;
    private final List<Bucket> outgoingBuckets = new ArrayList<>();

    /** The ranges that must be sent in full, and whether each must include identities. */
    private final Map<HashRange, Boolean> differing = new LinkedHashMap<>();

    /** The max versions that the engine holds, as far as its digest shows them. */
    private final Map<Integer, Long> peerVersions = new LinkedHashMap<>();

    private int remainingBytes = DATAGRAM_BYTES - BUCKET_BYTES;
    private boolean isUnsure;

    ModelledPeerExchange(
            ModelledMemberStateMatrix model,
            ModelDigestBucketBuilder buckets,
            DatagramWriter writer,
            int sender,
            int engine) {
        this.model = model;
        this.buckets = buckets;
        this.writer = writer;
        this.sender = sender;
        this.engine = engine;
    }

    byte[] question(String clusterId) {
        buckets.divided(HashRange.ALL).forEach(range -> outgoingBuckets.add(buckets.brief(sender, range)));
        begin(MessageType.SYN, List.of(), false);
        writer.clusterId(clusterId);
        return writer.finish();
    }

    byte[] push(int owner) {
        peerVersions.put(owner, (long) model.firstVersion());
        writer.begin(ProtocolVersion.V0, MessageType.ACK);
        return endWithDelta();
    }

    /** Processes the digest of a SYN or a SYN-ACK, and returns the response, or null if none is due. */
    byte @Nullable [] answer(Digest digest, boolean isSyn, RandomGenerator random) {
        for (int i = 0; i < digest.size(); i++) {
            hear(model.numberAt(digest.identity(i).gossipAddress()), digest.heartbeat(i), digest.maxVersion(i));
        }
        Buckets told = Objects.requireNonNullElse(
                digest.buckets(), new Buckets(List.of(new Bucket.Names(HashRange.ALL)), false));
        told.inOrder().forEach(this::read);
        peerVersions
                .entrySet()
                .removeIf(one -> one.getKey() == engine || one.getValue() >= model.version(sender, one.getKey()));
        if (isSyn || (told.asksBack() && !differing.isEmpty())) {
            boolean asksBack = isSyn && isUnsure;
            remainingBytes /= asksBack ? 1 : 2; // leaves half for the delta
            begin(MessageType.SYN_ACK, differing.isEmpty() ? List.of() : addDifferingRanges(random), asksBack);
        } else if (peerVersions.isEmpty()) {
            return null;
        } else {
            writer.begin(ProtocolVersion.V2, MessageType.ACK);
        }
        return endWithDelta();
    }

    private void hear(int member, long heartbeat, long version) {
        model.hear(sender, member, heartbeat);
        peerVersions.put(member, version);
    }

    private void read(Bucket bucket) {
        int[] members = buckets.members(sender, bucket.range());
        if (bucket instanceof Bucket.Names) {
            Arrays.stream(members).forEach(member -> peerVersions.putIfAbsent(member, 0L));
        } else if ((bucket instanceof Bucket.Brief brief && readBrief(brief, members))
                || (bucket instanceof Bucket.News news && readNews(news, members))
                || (bucket instanceof Bucket.Numbers numbers && readNumbers(numbers, members))) {
            return;
        } else {
            isUnsure = true;
        }
        buckets.divided(bucket.range()).forEach(range -> differing.put(range, true));
    }

    private boolean readBrief(Bucket.Brief brief, int[] members) {
        if (!hearAll(members, brief.heartbeats(), brief.check())) {
            return false;
        }
        if (brief.versionCheck() == buckets.versionCheck(sender, members)) {
            outgoingBuckets.add(buckets.news(sender, members, brief));
            remainingBytes -= BUCKET_BYTES + Character.BYTES * members.length;
        } else {
            isUnsure = true;
            differing.put(brief.range(), false);
        }
        return true;
    }

    private boolean readNews(Bucket.News news, int[] members) {
        char[] heartbeats = new char[news.members()];
        long left = news.told();
        for (char heartbeat : news.heartbeats()) {
            heartbeats[Long.numberOfTrailingZeros(left)] = heartbeat;
            left &= left - 1;
        }
        return hearAll(members, heartbeats, news.check());
    }

    private boolean hearAll(int[] members, char[] heartbeats, int check) {
        if (heartbeats.length != members.length || check != buckets.check(members, i -> heartbeats[i])) {
            return false;
        }
        for (int i = 0; i < members.length; i++) {
            model.hear(sender, members[i], heartbeats[i]);
        }
        return true;
    }

    private boolean readNumbers(Bucket.Numbers bucket, int[] members) {
        if (bucket.members() != members.length || bucket.check() != buckets.check(members, i -> 0)) {
            return false;
        }
        for (int i = 0; i < members.length; i++) {
            long version = bucket.numbers()[3 * i + 2];
            hear(members[i], bucket.numbers()[3 * i], version);
            if (version > model.version(sender, members[i])) {
                differing.put(bucket.range(), false);
            }
        }
        return true;
    }

    /** Adds as many differing ranges as fit, starting at a random one, and returns the members that must be named. */
    private Collection<Integer> addDifferingRanges(RandomGenerator random) {
        Set<Integer> named =
                new LinkedHashSet<>(model.knows(sender, engine) ? List.of(sender, engine) : List.of(sender));
        int entryBytes = model.identities.get(sender).wireLength() + NUMBERS_BYTES;
        remainingBytes -= named.size() * entryBytes;
        List<Map.Entry<HashRange, Boolean>> ranges = new ArrayList<>(differing.entrySet());
        Collections.rotate(ranges, random.nextInt(ranges.size()));
        for (Map.Entry<HashRange, Boolean> range : ranges) {
            int[] members = buckets.members(sender, range.getKey());
            remainingBytes -= BUCKET_BYTES + members.length * (range.getValue() ? entryBytes : NUMBERS_BYTES);
            if (remainingBytes < 0) {
                break;
            }
            if (range.getValue()) {
                Arrays.stream(members).forEach(named::add);
                outgoingBuckets.add(new Bucket.Names(range.getKey()));
            } else {
                outgoingBuckets.add(buckets.numbers(sender, members, range.getKey()));
            }
        }
        return named;
    }

    private void begin(MessageType type, Collection<Integer> named, boolean asksBack) {
        List<NodeDigest> entries = named.stream()
                .map(member -> new NodeDigest(
                        model.identities.get(member),
                        model.heartbeat(sender, member),
                        0,
                        model.version(sender, member)))
                .toList();
        outgoingBuckets.sort(Comparator.comparingInt(bucket -> bucket.range().start()));
        writer.begin(ProtocolVersion.V2, type);
        if (!writer.compactDigest(Digest.of(entries).with(new Buckets(outgoingBuckets, asksBack)))) {
            throw new IllegalStateException(
                    "the digest of a modelled member does not fit a datagram. This is a bug in the simulator; please report it with the options of the study");
        }
    }

    private byte[] endWithDelta() {
        ByteBudget budget = writer.beginDelta(DATAGRAM_BYTES, () -> Compression.ZSTD);
        for (Map.Entry<Integer, Long> stale : peerVersions.entrySet()) {
            if (!addEntries(stale.getKey(), stale.getValue(), budget)) {
                break;
            }
        }
        writer.endDelta();
        return writer.finish();
    }

    private boolean addEntries(int member, long fromVersion, ByteBudget budget) {
        NodeHead head = new NodeHead(model.identities.get(member), 0, fromVersion);
        for (KeyMutation entry : model.history.subList((int) fromVersion, (int) model.version(sender, member))) {
            int keyBytes = entry.key().length();
            int valueBytes = entry.value().length();
            boolean fits = entry.version() == fromVersion + 1
                    ? budget.addNodeWithKeyValue(head, entry, keyBytes, valueBytes)
                    : budget.addKeyValue(entry, keyBytes, valueBytes);
            if (!fits) {
                return false;
            }
        }
        return true;
    }
}
