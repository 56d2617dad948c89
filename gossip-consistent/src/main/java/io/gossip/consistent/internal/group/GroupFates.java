/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import static io.gossip.consistent.internal.group.RaftGroupNameFormat.lineage;
import static io.gossip.consistent.internal.group.RaftGroupNameFormat.restarts;

import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides from one view of the members which groups in memory have certainly ended. A pure function of that view. Not thread-safe.
 *
 * <p>A group is <i>lost</i> if more than half of its voters have ended, because a voter in memory never returns. Exactly half is not
 * enough, since a leader can commit the next configuration without that half. The voters are those of the {@link VoterRoster}s with
 * the highest index, and a group without a roster is never lost. Silence and refused connections prove nothing.
 *
 * <p>A crash can hide a voter's last announcement, so the rosters may lack a change of voters. Any other silent member of the group
 * may then be a voter, unless the group has gone on without it. A graceful leave hides nothing, so if a majority has left, no later
 * configuration exists. The proof that voters were replaced can end before such a member returns, so rosters pass it on, together
 * with the members that are in doubt.
 *
 * <p>A lost group has <i>ended</i> when nobody is known to have its log, from which an operator could restart it. The groups that it
 * has replaced have ended with it. A crashed member announces its group for longer than that evidence lasts, so the rosters of later
 * groups carry the conclusion on.
 */
public final class GroupFates {
    /** The view in which no group has ended. */
    public static final GroupFates NONE = new GroupFates(List.of());

    /** What is known about the process of a member. */
    public enum State {
        LIVE,
        /** It is silent, has not announced a stop, and this data member has seen it live. */
        MISSED,
        SILENT,
        /** A later generation has been live at its address. */
        REPLACED,
        /** It has left the cluster or its group, and all its announcements have arrived. */
        LEFT;

        boolean isSilent() {
            return this == MISSED || this == SILENT;
        }

        boolean hasEnded() {
            return this == REPLACED || this == LEFT;
        }
    }

    /**
     * A member that uses consistent data, or may have done so.
     *
     * @param announcement its last group and role; empty if it has no group
     * @param leaseMillis its {@code lock-lease}; 0 if it announces none
     */
    public record Peer(
            String name,
            State process,
            String announcement,
            boolean isLite,
            boolean isDurable,
            long leaseMillis,
            @Nullable VoterRoster roster) {
        String group() {
            return RaftGroupMembershipAnnouncement.groupOf(announcement);
        }

        private boolean votes() {
            return new RaftGroupMembershipAnnouncement(0, announcement).votes();
        }

        private boolean hasRoster(String group) {
            return roster != null && roster.group().equals(group);
        }

        private boolean isIn(List<String> digests) {
            return digests.contains(VoterRoster.digest(name));
        }
    }

    private final List<Peer> peers;
    private final Map<String, Boolean> ended = new HashMap<>();

    /** Creates a view. {@code peers} includes this member. */
    public GroupFates(List<Peer> peers) {
        this.peers = peers;
    }

    /** {@return whether a group has a roster, and no member is known to have it in a directory} */
    public boolean isInMemory(@Nullable String group) {
        if (group == null || lastRosters(group).isEmpty()) {
            return false;
        }
        List<String> voters = voters(configurations(group));
        return peers.stream().noneMatch(peer -> peer.isDurable && (peer.group().equals(group) || peer.isIn(voters)));
    }

    /** {@return whether most of the voters in a group's last rosters are live} It holds for a group without a roster. */
    public boolean hasLiveMajority(String group) {
        return haveMajorities(configurations(group), peer -> peer.process == State.LIVE);
    }

    /** {@return whether a group can never work again, and nobody is known to have its log} */
    public boolean hasEnded(String group) {
        return !peers.isEmpty() && ended.computeIfAbsent(group, this::decide);
    }

    private boolean decide(String group) {
        if (group.isEmpty() || mayHaveLog(group)) {
            return false;
        }
        String digest = VoterRoster.digest(group);
        return rosters().anyMatch(roster -> roster.ended().contains(digest))
                || lineageOf(group)
                        .filter(last -> last.equals(group) || restarts(last) > restarts(group))
                        .anyMatch(last -> isLost(last) && !mayHaveLog(last));
    }

    /** {@return the groups of one lineage that have rosters} */
    private Stream<String> lineageOf(String group) {
        return rosters()
                .map(VoterRoster::group)
                .distinct()
                .filter(other -> lineage(other).equals(lineage(group)));
    }

    /** A voter that this member misses may only be paused. */
    private boolean mayHaveLog(String group) {
        List<String> voters = voters(configurations(group));
        return members(group)
                .filter(Peer::votes)
                .anyMatch(peer -> peer.process == State.LIVE
                        || (peer.process == State.MISSED && peer.isIn(voters) && !isAbsent(peer)));
    }

    /** {@return whether a group can never have a quorum again} */
    public boolean isLost(String group) {
        return doubts(group).filter(List::isEmpty).isPresent();
    }

    /** {@return the members that may have become voters of a group whose majority has ended; empty unless that end is known} */
    private Optional<List<String>> doubts(String group) {
        if (!isInMemory(group)) {
            return Optional.empty();
        }
        List<List<String>> configurations = configurations(group);
        List<String> voters = voters(configurations);
        List<Peer> others = members(group)
                .filter(peer -> !peer.isLite && !peer.process.hasEnded() && !peer.isIn(voters) && !isAbsent(peer))
                .toList();
        if (others.stream().anyMatch(peer -> peer.votes() && !peer.hasRoster(group))) {
            return Optional.empty(); // it has a release without rosters, so the last ones are outdated
        }
        List<VoterRoster> last = lastRosters(group);
        if (last.stream().anyMatch(VoterRoster::isLost)
                || haveMajorities(configurations, peer -> peer.process == State.LEFT && peer.hasRoster(group))) {
            return Optional.of(List.of());
        }
        Stream<String> doubted =
                others.stream().filter(peer -> peer.process.isSilent()).map(peer -> VoterRoster.digest(peer.name));
        if (!haveMajorities(configurations, peer -> peer.process.hasEnded())) {
            if (last.stream()
                    .noneMatch(
                            roster -> roster.reportsLoss() && roster.committed().containsAll(voters))) {
                return Optional.empty();
            }
            doubted = Stream.concat(doubted, openDoubts(last));
        }
        return Optional.of(doubted.distinct().sorted().toList());
    }

    /** A member that this one has never heard of stays in doubt. */
    private Stream<String> openDoubts(List<VoterRoster> last) {
        return last.stream()
                .flatMap(roster -> roster.doubted().stream())
                .filter(digest ->
                        last.stream().noneMatch(roster -> roster.absent().contains(digest)))
                .filter(digest ->
                        peers.stream().noneMatch(peer -> peer.process.hasEnded() && peer.isIn(List.of(digest))));
    }

    private List<List<String>> configurations(String group) {
        return lastRosters(group).stream()
                .flatMap(roster -> Stream.of(roster.committed(), roster.latest()))
                .distinct()
                .toList();
    }

    private static List<String> voters(List<List<String>> configurations) {
        return configurations.stream().flatMap(List::stream).toList();
    }

    private boolean haveMajorities(List<List<String>> configurations, Predicate<Peer> counts) {
        Set<String> counted = peers.stream()
                .filter(counts)
                .map(peer -> VoterRoster.digest(peer.name))
                .collect(Collectors.toSet());
        return configurations.stream()
                .allMatch(
                        voters -> 2 * voters.stream().filter(counted::contains).count() > voters.size());
    }

    private Stream<Peer> members(String group) {
        return peers.stream().filter(peer -> peer.group().equals(group));
    }

    private Stream<VoterRoster> rosters() {
        return peers.stream().flatMap(peer -> Stream.ofNullable(peer.roster));
    }

    private List<VoterRoster> lastRosters(String group) {
        List<VoterRoster> all =
                rosters().filter(roster -> roster.group().equals(group)).toList();
        long index = all.stream().mapToLong(VoterRoster::index).max().orElse(0);
        return all.stream().filter(roster -> roster.index() == index).toList();
    }

    /** {@return whether the last rosters of a group in a member's lineage list that member as absent} */
    private boolean isAbsent(Peer peer) {
        return lineageOf(peer.group())
                .flatMap(group -> lastRosters(group).stream())
                .anyMatch(roster -> peer.isIn(roster.absent()));
    }

    /** {@return the silent members of ended groups without which a group has gone on} They are no sign of another majority. */
    public Set<String> writtenOff() {
        return peers.stream()
                .filter(peer -> peer.process.isSilent() && hasEnded(peer.group()))
                .filter(peer -> rosters().anyMatch(roster -> peer.isIn(roster.absent())))
                .map(Peer::name)
                .collect(Collectors.toSet());
    }

    /** {@return the longest lease of the silent members of ended groups, or 0} They may still hold those groups' locks. */
    public long silentLeaseMillis() {
        return peers.stream()
                .filter(peer -> peer.process.isSilent() && hasEnded(peer.group()))
                .mapToLong(Peer::leaseMillis)
                .max()
                .orElse(0);
    }

    /** {@return the digests of the other groups that have ended, and whose members may still be running} */
    public List<String> endedBeside(String group) {
        return peers.stream()
                .filter(peer -> !peer.process.hasEnded())
                .map(Peer::group)
                .distinct()
                .filter(other -> !other.equals(group) && hasEnded(other))
                .map(VoterRoster::digest)
                .sorted()
                .limit(VoterRoster.MAX_LISTED)
                .toList();
    }

    /** {@return the live members that still announce a group that has ended} */
    public List<String> lingering() {
        return peers.stream()
                .filter(peer -> peer.process == State.LIVE && hasEnded(peer.group()))
                .map(Peer::name)
                .toList();
    }

    /**
     * {@return the roster that tells others that a majority of a group's voters has ended; empty if that is not known} If no member is
     * in doubt, the group is lost. Nobody can then become its voter, so all other members that are not live are absent.
     *
     * @param group null for the latest lost group of whose lineage a member may be running
     */
    public Optional<VoterRoster> loss(@Nullable String group) {
        return rosters()
                .map(VoterRoster::group)
                .distinct()
                .filter(name -> group == null ? hasRunningRelative(name) && isLost(name) : group.equals(name))
                .max(Comparator.comparingInt(RaftGroupNameFormat::restarts).thenComparing(Comparator.naturalOrder()))
                .flatMap(name -> doubts(name)
                        .filter(doubted -> doubted.size() <= VoterRoster.MAX_LISTED)
                        .map(doubted -> lossRoster(name, doubted)));
    }

    private boolean hasRunningRelative(String group) {
        return peers.stream()
                .anyMatch(peer ->
                        !peer.process.hasEnded() && lineage(peer.group()).equals(lineage(group)));
    }

    private VoterRoster lossRoster(String group, List<String> doubted) {
        boolean isLost = doubted.isEmpty();
        List<VoterRoster> last = lastRosters(group);
        List<String> voters =
                voters(configurations(group)).stream().distinct().sorted().toList();
        List<String> absent = Stream.concat(
                        last.stream().flatMap(roster -> roster.absent().stream()),
                        notLive(peer -> peer.process.hasEnded() || (isLost && !peer.isIn(voters))).stream())
                .distinct()
                .sorted()
                .limit(VoterRoster.MAX_LISTED)
                .toList();
        return new VoterRoster(
                group, last.getFirst().index(), isLost, voters, voters, absent, endedBeside(group), doubted);
    }

    /**
     * {@return the digests of the data members that a leader lists as absent} Later members cannot know that a member was replaced
     * once its successor has gone too, so those are included if there is room.
     */
    public List<String> notLive() {
        return notLive(peer -> true);
    }

    private List<String> notLive(Predicate<Peer> filter) {
        return Stream.concat(
                        peers.stream().filter(peer -> peer.process.isSilent()),
                        peers.stream().filter(peer -> peer.process == State.REPLACED))
                .filter(peer -> !peer.isLite && !peer.announcement.isEmpty() && filter.test(peer))
                .limit(VoterRoster.MAX_LISTED)
                .map(peer -> VoterRoster.digest(peer.name))
                .sorted()
                .toList();
    }
}
