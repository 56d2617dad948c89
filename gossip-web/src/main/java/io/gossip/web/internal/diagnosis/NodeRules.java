/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.diagnosis;

import io.gossip.web.internal.diagnosis.Facts.DigestSize;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Finding.Level;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The rules about the gossip node and its member list. */
final class NodeRules {
    private static final double HIGH_DIGEST = 0.7; // the member logs a warning at the same level
    private static final double V2_BYTES_PER_MEMBER = 2.5;
    private static final long MANY_DEAD = 10;

    private final Facts facts;
    private final List<Finding> findings = new ArrayList<>();

    private NodeRules(Facts facts) {
        this.facts = facts;
    }

    static List<Finding> of(Facts facts) {
        NodeRules rules = new NodeRules(facts);
        rules.health();
        rules.signatures();
        rules.duplicates();
        rules.digest();
        rules.deadMembers();
        return rules.findings;
    }

    private void add(String kind, Level level, String text, String advice) {
        findings.add(new Finding(kind, level, text, advice));
    }

    /** Checks the health that the member reports. */
    private void health() {
        Facts.Health health = facts.health();
        if (!health.socketState().equals("open")) {
            add(
                    "offline",
                    Level.PROBLEM,
                    "the member's UDP socket is " + health.socketState()
                            + health.socketError().map(error -> ": " + error).orElse(""),
                    "check the member's log for the cause. The member keeps trying to reopen the socket");
        }
        health.storeError()
                .ifPresent(error -> add(
                        "store_failing",
                        Level.PROBLEM,
                        "the member cannot persist its keys: " + error,
                        "check the free space, the permissions and the disk of its --data-dir. The member retries"
                                + " automatically"));
        // After a response, the member only waits a second for its view, or has a problem with a finding of its own.
        if (!health.ready()
                && !health.answered()
                && !health.superseded()
                && health.socketState().equals("open")) {
            add(
                    "not_ready",
                    Level.WARNING,
                    "the member is not ready: " + health.readiness().split("; ", 2)[0],
                    "check that its seed nodes are running and reachable. If it is the first member of a new"
                            + " cluster, start a second one" + (isClusterManager() ? "" : " or set --ready-timeout"));
        }
    }

    /** A lite member has no maps. */
    private boolean isClusterManager() {
        return !facts.data().maps().equals(Facts.Usage.NONE)
                || facts.live().anyMatch(member -> member.identity().equals(facts.self()) && member.hasRole("lite"));
    }

    /** Reports members whose state failed signature verification, with one finding per reason. */
    private void signatures() {
        Map<String, List<String>> byReason = new TreeMap<>();
        new TreeMap<>(facts.verificationFailures())
                .forEach((nodeId, why) -> byReason.computeIfAbsent(why, first -> new ArrayList<>())
                        .add(nodeId));
        byReason.forEach((why, nodeIds) -> add(
                "signature_rejected",
                Level.PROBLEM,
                "the state of " + Finding.abbreviate(nodeIds) + " failed signature verification: " + why,
                "if you trust that member, give it an --identity-key and this member's --signature-form, and"
                        + " add its public key to this member's --trusted-signer. If all of that is set,"
                        + " restart that member"));
    }

    /** Checks that no two live members share a node id or an address. */
    private void duplicates() {
        if (facts.health().superseded()) {
            add(
                    "displaced",
                    Level.PROBLEM,
                    "another live member has this member's node id '"
                            + facts.self().nodeId() + "' and a higher generation",
                    "stop one of the two members, or give each a unique --node-id");
        }
        repeated(member -> member.identity().nodeId())
                .forEach((nodeId, count) -> add(
                        "duplicate_node_id",
                        Level.PROBLEM,
                        "node id '" + nodeId + "' is used by " + count + " live members",
                        "stop all but one of them, or give each a unique --node-id"));
        repeated(member -> member.identity().gossipAddress().toString())
                .forEach((address, count) -> add(
                        "duplicate_address",
                        Level.WARNING,
                        count + " live members advertise the address " + address,
                        "give each a unique --advertise-addr. If a member was restarted with a new node id, wait"
                                + " until its old identity is declared dead"));
    }

    private Map<String, Integer> repeated(Function<ListedMember, String> property) {
        Map<String, Integer> counts = new TreeMap<>();
        facts.live().forEach(member -> counts.merge(property.apply(member), 1, Integer::sum));
        counts.values().removeIf(count -> count < 2);
        return counts;
    }

    /** Checks that the digest fits in a datagram with capacity to spare. */
    private void digest() {
        DigestSize digest = facts.digest();
        boolean isCompact = facts.protocolVersion().equals("v2");
        // With v2, the reported size may be that of a v0 SYN to a member that is not live, for which a partial digest
        // is sufficient.
        if (isCompact && V2_BYTES_PER_MEMBER * facts.members().size() < HIGH_DIGEST * digest.limit()) {
            return;
        }
        String advice = "the digest grows with the member list, including dead members. On all members, lower"
                + " --dead-node-grace-period"
                + (isCompact
                        ? " or raise --max-datagram"
                        : ", raise --max-datagram if it is below 65507, set --protocol auto, or use shorter node ids");
        if (digest.partial() > 0) {
            add(
                    "digest_large",
                    Level.PROBLEM,
                    "the digest does not fit in a datagram, so " + digest.partial()
                            + " messages have carried a partial digest since the member started",
                    advice);
        } else if (digest.bytes() >= HIGH_DIGEST * digest.limit()) {
            add(
                    "digest_large",
                    Level.WARNING,
                    "the digest takes " + 100L * digest.bytes() / digest.limit() + " % of a datagram (" + digest.bytes()
                            + " of " + digest.limit() + " bytes)",
                    advice);
        }
    }

    /** Reports dead members, and whether most listed members are dead or have left. */
    private void deadMembers() {
        Map<Boolean, List<ListedMember>> byNeed =
                dead(facts.members()).stream().collect(Collectors.partitioningBy(this::mayBeAwaited));
        List<ListedMember> awaited = byNeed.getOrDefault(true, List.of());
        List<ListedMember> others = byNeed.getOrDefault(false, List.of());
        if (!awaited.isEmpty()) {
            add(
                    "dead_members",
                    Level.NOTE,
                    describeDeaths(awaited),
                    "start these members again, each with its consistent-data-dir if it has one, because the Raft group may need them");
        }
        if (!others.isEmpty()) {
            add(
                    "dead_members",
                    Level.NOTE,
                    describeDeaths(others),
                    "restart the members that should be running, and let the others expire after"
                            + " --dead-node-grace-period. To remove one sooner, run 'gossip remove "
                            + Commands.argument(others.get(0).identity().nodeId(), "NODE")
                            + "' and repeat that at each other live member");
        }
        long live = facts.live().count();
        long gone = facts.members().size() - live;
        if (gone >= MANY_DEAD && gone > live) {
            add(
                    "mostly_departed",
                    Level.NOTE, // normal after autoscaling; a large digest is a finding of its own
                    gone + " of " + facts.members().size() + " listed members are dead or have left",
                    "this is normal after autoscaling. To shorten the list, "
                            + "lower --dead-node-grace-period on all members and give each a fixed --node-id, or run"
                            + " 'gossip remove NODE', and the same at each other live member. If NODE has restarted, add --generation N"
                            + " with the generation of its dead entry");
        }
    }

    /** Only a voter knows the lost voters, so while the group is unavailable, any data member may be one. */
    private boolean mayBeAwaited(ListedMember member) {
        return facts.data()
                .group()
                .filter(group -> group.voters().contains(member.identity().nodeId())
                        || (group.trouble() != null && member.hasRole("data")))
                .isPresent();
    }

    /** Returns the members that are dead in their latest generation and live in none, most recent first. */
    static List<ListedMember> dead(List<ListedMember> members) {
        Set<String> running = members.stream()
                .filter(ListedMember::isLive)
                .map(member -> member.identity().nodeId())
                .collect(Collectors.toSet());
        Map<String, ListedMember> latest = new TreeMap<>();
        BinaryOperator<ListedMember> later = BinaryOperator.maxBy(
                Comparator.comparing(member -> member.identity().generation(), Long::compareUnsigned));
        members.forEach(member -> latest.merge(member.identity().nodeId(), member, later));
        return latest.values().stream()
                .filter(member -> member.state().equals("dead")
                        && !running.contains(member.identity().nodeId()))
                .sorted(Comparator.comparing(
                                (ListedMember member) -> member.since().orElse(Instant.MIN))
                        .reversed())
                .toList();
    }

    private static String describeDeaths(List<ListedMember> dead) {
        String names = Finding.abbreviate(
                dead.stream().map(member -> member.identity().nodeId()).toList());
        // A member that joined after a death knows only when it heard of it.
        Optional<String> since =
                dead.get(0).since().map(time -> " known since " + time.truncatedTo(ChronoUnit.SECONDS));
        return dead.size() == 1
                ? names + " is dead" + since.map(","::concat).orElse("")
                : names + " are dead" + since.map(", the latest"::concat).orElse("");
    }
}
