/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import io.gossip.consistent.internal.group.StorageGossip;
import io.gossip.consistent.internal.message.LogPosition;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps {@link StorageGossip} in reserved keys. Confined to the node's context. */
final class StorageKeys implements StorageGossip {
    /** The capability of a member that stores every replica that it runs. */
    static final String CAPABILITY = RaftGroupMembershipAnnouncement.DISK_CAPABILITY;

    /** The capability of a member with {@code keep-vote}, whether it has a directory or not. */
    static final String KEEP_CAPABILITY = "raft-keep";

    /** The capability of a member with a directory that {@linkplain #adoptsVoters adopts} an initial voter. */
    static final String ADOPT_CAPABILITY = "raft-adopt";

    private static final int MAX_VOTERS = 8;
    private static final String WITHDRAWN = ReservedKeys.GROUP + "-withdrawn";
    private static final String KEPT = ReservedKeys.GROUP + "-kept";
    private static final Pattern GROUP_NAME = Pattern.compile("[0-9a-z-]{1,40}");
    private static final Pattern CLAIM_VALUE = Pattern.compile("(?s)(\\S{1,40}) (\\d{1,18}) (.+)");
    private static final Pattern FOUND_VALUE = Pattern.compile("(?s)(\\S{1,40}) (\\d{1,18}) (\\d{1,18}) (.*)");

    private static final Member.Key<Optional<Claim>> CLAIM = new Member.Key<>(
            ReservedKeys.GROUP + "-resumes",
            value -> match(CLAIM_VALUE, value)
                    .map(parts ->
                            new Claim(parts.group(1), new VoterId(parts.group(3), Long.parseLong(parts.group(2))))));

    private static final Member.Key<Optional<Found>> FOUND = new Member.Key<>(
            ReservedKeys.GROUP + "-found",
            value -> match(FOUND_VALUE, value)
                    .map(parts -> new Found(
                            parts.group(1),
                            Long.parseLong(parts.group(2)),
                            Long.parseLong(parts.group(3)),
                            parts.group(4).lines().limit(MAX_VOTERS).toList())));

    private static final Pattern COMMITTED_VALUE = Pattern.compile("(\\S{1,40}) (\\d{1,18}) (\\d{1,18}) (\\d{1,18})");

    private static final Member.Key<Optional<Map.Entry<String, LogPosition>>> COMMITTED = new Member.Key<>(
            ReservedKeys.GROUP + "-committed",
            value -> match(COMMITTED_VALUE, value)
                    .map(parts -> Map.entry(
                            parts.group(1),
                            new LogPosition(
                                    Long.parseLong(parts.group(2)),
                                    Long.parseLong(parts.group(3)),
                                    Long.parseLong(parts.group(4))))));

    /** The directory makes generations grow. If it has lost its member log, they may not, so a live claimant comes first. */
    private static final BinaryOperator<Member> LATER = BinaryOperator.maxBy(Comparator.comparing(Member::isLive)
            .thenComparing(member -> member.identity().generation(), Long::compareUnsigned));

    private final MemberTable members;
    private final BiConsumer<String, Optional<String>> writer;
    private final Map<Claim, String> hosts = new HashMap<>();
    private final Set<String> withdrawn = new HashSet<>();
    private final Map<String, LogPosition> committed = new HashMap<>();
    private @Nullable Claim own;
    private @Nullable String kept;

    StorageKeys(MemberTable members, BiConsumer<String, Optional<String>> writer) {
        this.members = members;
        this.writer = writer;
    }

    private static Optional<Matcher> match(Pattern pattern, @Nullable String value) {
        return Optional.ofNullable(value).map(pattern::matcher).filter(Matcher::matches);
    }

    static boolean areAffectedBy(MemberEvent event) {
        return event.concerns(CLAIM.name(), COMMITTED.name(), WITHDRAWN);
    }

    /** Reads the member table again. */
    void update() {
        Map<Claim, Member> claimants = new HashMap<>();
        if (own != null) {
            claimants.put(own, members.self()); // the key may not be written yet
        }
        withdrawn.clear();
        committed.clear();
        for (Member member : members.members()) {
            member.announced(CLAIM).ifPresent(claim -> claimants.merge(claim, member, LATER));
            member.announced(COMMITTED)
                    .filter(known -> member.isLive())
                    .ifPresent(known -> committed.merge(known.getKey(), known.getValue(), LogPosition::max));
            if (member.announces(WITHDRAWN)) {
                withdrawn.add(member.name());
            }
        }
        hosts.clear();
        claimants.forEach((claim, member) -> hosts.put(claim, member.name()));
    }

    @Override
    public void announce(@Nullable Claim claim) {
        own = claim;
        update();
        writer.accept(
                CLAIM.name(),
                Optional.ofNullable(claim)
                        .map(made -> made.group() + " " + made.voter().admission() + " "
                                + made.voter().member()));
    }

    @Override
    public void announceCommitted(String group, LogPosition position) {
        writer.accept(
                COMMITTED.name(),
                Optional.of(group + " " + position.term() + " " + position.index() + " " + position.membersIndex()));
    }

    @Override
    public LogPosition committed(String group) {
        return committed.getOrDefault(group, LogPosition.START);
    }

    @Override
    public LogPosition committedByListed(String group) {
        return members.members().stream()
                .flatMap(member -> member.announced(COMMITTED).stream())
                .filter(known -> known.getKey().equals(group))
                .map(Map.Entry::getValue)
                .reduce(LogPosition.START, LogPosition::max);
    }

    @Override
    public void announceFound(@Nullable Found found) {
        writer.accept(
                FOUND.name(),
                Optional.ofNullable(found)
                        .map(log -> log.group() + " " + log.term() + " " + log.index() + " "
                                + String.join("\n", log.voters())));
    }

    @Override
    public void setWithdrawn(boolean isWithdrawn) {
        writer.accept(WITHDRAWN, isWithdrawn ? Optional.of("") : Optional.empty());
    }

    @Override
    public String host(String group, VoterId voter) {
        return hosts.isEmpty() ? voter.member() : hosts.getOrDefault(new Claim(group, voter), voter.member());
    }

    @Override
    public boolean isDurable(String name) {
        return announces(name, CAPABILITY);
    }

    @Override
    public boolean adoptsVoters(String name) {
        Member member = members.named(name);
        return member != null && member.announced(Capabilities.KEY).contains(ADOPT_CAPABILITY);
    }

    @Override
    public boolean keepsVote(String name) {
        return announces(name, KEEP_CAPABILITY);
    }

    @Override
    public void announceKept(@Nullable String group) {
        if (!Objects.equals(group, kept)) {
            kept = group;
            writer.accept(KEPT, Optional.ofNullable(group));
        }
    }

    @Override
    public @Nullable String keptGroup() {
        return members.members().stream()
                .flatMap(member -> match(GROUP_NAME, member.announced(KEPT)).stream())
                .map(Matcher::group)
                .findFirst()
                .orElse(null);
    }

    /** A member whose capabilities have not arrived most likely has the settings of this one. */
    private boolean announces(String name, String capability) {
        Member member = members.named(name);
        boolean isKnown =
                member != null && member.announced(Capabilities.KEY).contains(GossipRaftMemberTracker.CAPABILITY);
        Member judged = member != null && isKnown ? member : members.self();
        return judged.announced(Capabilities.KEY).contains(capability);
    }

    @Override
    public Set<String> withdrawn() {
        return withdrawn;
    }

    @Override
    public Map<String, Found> found(@Nullable String group) {
        Map<String, Found> all = new TreeMap<>();
        for (Member member : members.members()) {
            member.announced(FOUND)
                    .filter(found -> member.isLive() && found.group().equals(group))
                    .ifPresent(found -> all.put(member.name(), found));
        }
        return all;
    }
}
