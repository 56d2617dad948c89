/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.diagnosis;

import io.gossip.core.internal.text.Utf8;
import io.gossip.eventbus.BusPicture.Voter;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.group.SingletonStatus;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Facts.Usage;
import io.gossip.web.internal.diagnosis.Finding.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules about the Raft group, the singletons and the size of the shared data. */
final class DataRules {
    private static final int MAX_NAME_LENGTH = 80;

    private DataRules() {}

    static List<Finding> of(Facts facts, String url) {
        Facts.Data data = facts.data();
        List<Finding> findings = new ArrayList<>();
        data.group()
                .ifPresentOrElse(
                        group -> {
                            unavailable(facts, group, url).ifPresent(findings::add);
                            group.warnings()
                                    .forEach(warning ->
                                            findings.add(Finding.ofMessage("group_at_risk", Level.WARNING, warning)));
                        },
                        () -> announced(data.announcedVoters()).ifPresent(findings::add));
        data.singletons().stream()
                .filter(singleton -> singleton.owner() == null)
                .forEach(singleton -> findings.add(stopped(singleton)));
        almostFull("maps_almost_full", "the maps", data.maps(), "max-map-bytes").ifPresent(findings::add);
        almostFull(
                        "consistent_almost_full",
                        "the consistent maps and counters",
                        data.consistent(),
                        "max-consistent-bytes")
                .ifPresent(findings::add);
        if (data.consistent().equals(Usage.UNKNOWN)) {
            findings.add(new Finding(
                    "size_unknown",
                    Level.NOTE,
                    "no voter has reported the size of the consistent data",
                    "if this lasts, 'gossip group summary' gives the reason"));
        }
        if (data.incompleteMembers() > 0) {
            findings.add(new Finding(
                    "state_incomplete",
                    Level.PROBLEM,
                    "the gossip state is full, so this member lacks keys of " + data.incompleteMembers()
                            + " of the live members",
                    "delete keys, or raise max-state-bytes on every member"));
        } else {
            almostFull("state_almost_full", "the keys of the live members", data.state(), "max-state-bytes")
                    .ifPresent(findings::add);
        }
        return findings;
    }

    private static Optional<Finding> unavailable(Facts facts, GroupStatus group, String url) {
        String trouble = group.trouble();
        if (trouble == null) {
            return Optional.empty();
        }
        Finding plain = Finding.ofMessage("group_unavailable", Level.PROBLEM, trouble);
        List<String> live = Facts.liveVoters(group, facts.live().map(ListedMember::identity));
        String text = plain.text() + (group.isSplit() || group.group() == null ? "" : " (" + voters(group, live) + ")");
        String advice = Commands.addressRestart(plain.advice(), group, facts.self(), facts.members(), url);
        return Optional.of(new Finding(
                plain.kind(),
                plain.level(),
                text,
                advice,
                List.of("locks, counters and consistent maps are unavailable")));
    }

    private static String voters(GroupStatus group, List<String> live) {
        List<String> missing =
                group.voters().stream().filter(voter -> !live.contains(voter)).toList();
        return "live voters: " + (live.isEmpty() ? "none" : String.join(", ", live))
                + (missing.isEmpty() ? "" : "; missing: " + String.join(", ", missing));
    }

    private static Optional<Finding> announced(List<Voter> voters) {
        long working = voters.stream()
                .filter(Voter::leads)
                .map(Voter::group)
                .distinct()
                .count();
        if (voters.isEmpty() || working == 1) {
            return Optional.empty();
        }
        List<String> names =
                voters.stream().map(voter -> voter.identity().nodeId()).toList();
        return Optional.of(new Finding(
                "group_unavailable",
                Level.PROBLEM,
                (working == 0 ? "the Raft group has no leader" : "the cluster has " + working + " Raft groups")
                        + " (live voters: " + Finding.abbreviate(names) + ")",
                "this member does not use consistent data, so examine one of the voters for the remedy"));
    }

    private static Finding stopped(SingletonStatus singleton) {
        String name = singleton.name().length() > MAX_NAME_LENGTH
                ? Utf8.start(singleton.name(), MAX_NAME_LENGTH) + "…"
                : singleton.name();
        return new Finding(
                "singleton_stopped",
                Level.PROBLEM,
                "the singleton '" + name + "' runs nowhere",
                singleton.failed().isEmpty()
                        ? "if this lasts, look in the log of " + Finding.abbreviate(singleton.candidates())
                                + " for a start that does not finish"
                        : "it has failed at " + Finding.abbreviate(singleton.failed())
                                + ". Look for the cause in the log there");
    }

    private static Optional<Finding> almostFull(String kind, String what, Usage usage, String setting) {
        if (!usage.isAlmostFull()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                kind,
                Level.WARNING,
                what + " hold " + 100 * usage.bytes() / usage.limitBytes() + " % of their limit of "
                        + usage.limitBytes() + " bytes",
                "remove entries, or raise " + setting + " on every member. At the limit, writes that add data fail"));
    }
}
