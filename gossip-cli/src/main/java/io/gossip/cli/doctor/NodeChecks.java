/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.Evidence.DigestFill;
import io.gossip.cli.doctor.Evidence.ListedMember;
import io.gossip.cli.doctor.Evidence.Tcp;
import io.gossip.core.identity.GossipAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Whether the node is well, by what it tells and what its own address does. */
final class NodeChecks {
    private static final String ADDRESS_ADVICE =
            "set --advertise-addr to an address of this machine that the others reach";
    private static final double HIGH_DIGEST = 0.7; // the node itself begins to warn at the same level
    private static final double V2_BYTES_PER_MEMBER = 2.5;
    private static final long MANY_DEAD = 10;
    private static final int MOST_NAMES = 5;

    private NodeChecks() {}

    /** Whether the node itself says that it is well. */
    static void condition(Evidence evidence, Examination found) {
        Evidence.Condition condition = evidence.node().condition();
        if (!condition.socketState().equals("open")) {
            found.problem(
                    "the node's UDP socket is " + condition.socketState()
                            + condition.socketError().map(error -> ": " + error).orElse(""),
                    "see the log of the node; a socket that broke is opened again and again");
        }
        condition
                .storeError()
                .ifPresent(error -> found.problem(
                        "the node cannot store its keys: " + error,
                        "free or mend the disk of its data directory; the node tries again by itself"));
        if (!condition.ready()) {
            found.warning(
                    "the node is not ready: " + condition.readiness(),
                    "see to its seed nodes; --ready-timeout says how long to wait for a peer");
        }
    }

    /** Whether the advertised address can mean anything to members on other machines. */
    static void addressKind(Evidence evidence, Examination found) {
        GossipAddress own = evidence.node().self().gossipAddress();
        if (own.isWildcard() || own.isGroup() || own.port() == 0) {
            found.problem("the advertised address " + own + " stands for no single machine", ADDRESS_ADVICE);
            return;
        }
        boolean isForRemote = evidence.others().stream()
                        .anyMatch(member ->
                                !EvidenceCollector.isLoopback(member.identity().gossipAddress()))
                || evidence.node().seedNodes().stream().anyMatch(address -> !EvidenceCollector.isLoopback(address));
        if (EvidenceCollector.isLoopback(own) && isForRemote) {
            found.problem(
                    "the node advertises the loopback address " + own + " to members on other machines",
                    ADDRESS_ADVICE);
        }
    }

    /** Whether somebody answers at the advertised address. */
    static void ownAddress(Evidence evidence, Examination found) {
        GossipAddress own = evidence.node().self().gossipAddress();
        evidence.probe(own).ifPresent(probe -> {
            switch (probe.udp()) {
                case ANSWERS -> {}
                case SEALED ->
                    found.note(
                            "gossip is sealed here: UDP ports were not tried, and Rust members cannot join",
                            "try them with --secret-file; 'gossip secret status' shows who has which secret");
                case OTHER_CLUSTER ->
                    found.problem(
                            "a member of another cluster answers at the advertised address " + own,
                            "set --advertise-addr to the address of this node, not of another");
                case REFUSED ->
                    found.problem(
                            "nobody listens at the advertised address " + own + " (UDP)",
                            "set --advertise-addr to where --gossip-addr listens, as others reach it; where there is"
                                    + " address translation, forward this UDP port");
                case SILENT -> {
                    if (probe.tcp() == Tcp.SILENT) {
                        found.problem(
                                "the advertised address " + own + " answers neither UDP nor TCP",
                                "set --advertise-addr to an address of the node's machine, or ask from where the other"
                                        + " members are");
                    } else {
                        found.problem(
                                "UDP to the advertised address " + own
                                        + " is not answered, while TCP reaches its machine",
                                "let UDP through to this port in firewalls and security groups, or set"
                                        + " --advertise-addr to where the node gossips");
                    }
                }
            }
        });
    }

    /** Whether two processes claim to be the same member, or to be at the same address. */
    static void duplicates(Evidence evidence, Examination found) {
        if (evidence.node().condition().superseded()) {
            found.problem(
                    "another live member has this node's id '"
                            + evidence.node().self().nodeId() + "' and a greater generation",
                    "stop one of the two, or give each a --node-id of its own");
        }
        repeated(evidence, member -> member.identity().nodeId())
                .forEach((nodeId, count) -> found.problem(
                        "node id '" + nodeId + "' is live " + count + " times",
                        "stop all but one, or give each a --node-id of its own"));
        repeated(evidence, member -> member.identity().gossipAddress().toString())
                .forEach((address, count) -> found.warning(
                        count + " live members advertise the address " + address,
                        "give each an --advertise-addr of its own; after a restart under another node id, wait until"
                                + " the old one is dead"));
    }

    private static Map<String, Integer> repeated(Evidence evidence, Function<ListedMember, String> property) {
        Map<String, Integer> counts = new TreeMap<>();
        evidence.members().stream()
                .filter(ListedMember::isLive)
                .forEach(member -> counts.merge(property.apply(member), 1, Integer::sum));
        counts.values().removeIf(count -> count < 2);
        return counts;
    }

    /** Whether the digest still fits a datagram well. */
    static void digest(Evidence evidence, Examination found) {
        DigestFill digest = evidence.node().digest();
        boolean isShort = evidence.node().protocolVersion().equals("v2");
        // In v2 the node's numbers may be those of a question in v0 to somebody who is not live, and a part is enough
        // for that.
        if (isShort && V2_BYTES_PER_MEMBER * evidence.members().size() < HIGH_DIGEST * digest.limit()) {
            return;
        }
        String advice = "use a shorter --dead-node-grace-period"
                + (isShort ? ", or a greater --max-datagram" : ", shorter node ids, and --protocol auto");
        if (digest.partial() > 0) {
            found.problem(
                    "the digest does not fit a datagram, " + digest.partial() + " messages had only a part of it",
                    advice);
        } else if (digest.bytes() >= HIGH_DIGEST * digest.limit()) {
            found.warning("the digest takes " + 100L * digest.bytes() / digest.limit() + " % of a datagram", advice);
        }
    }

    /** Who is dead, and whether the list is mostly of the past. */
    static void deadMembers(Evidence evidence, Examination found) {
        List<ListedMember> dead = dead(evidence.members());
        if (!dead.isEmpty()) {
            found.note(
                    dead.stream().limit(MOST_NAMES).map(NodeChecks::told).collect(Collectors.joining(", "))
                            + (dead.size() > MOST_NAMES ? " and " + (dead.size() - MOST_NAMES) + " more" : ""),
                    "start what should run; forget what will not come back with 'gossip remove NODE'");
        }
        long live = evidence.members().stream().filter(ListedMember::isLive).count();
        long gone = evidence.members().size() - live;
        if (gone >= MANY_DEAD && gone > live) {
            found.warning(
                    gone + " of " + evidence.members().size() + " listed members are dead or have left",
                    "use a shorter --dead-node-grace-period and node ids that last, or forget single ones with"
                            + " 'gossip remove NODE'");
        }
    }

    /** Those that did not come back under the same name, the latest first. */
    private static List<ListedMember> dead(List<ListedMember> members) {
        Set<String> running = members.stream()
                .filter(ListedMember::isLive)
                .map(member -> member.identity().nodeId())
                .collect(Collectors.toSet());
        return members.stream()
                .filter(member -> member.state().equals("dead")
                        && !running.contains(member.identity().nodeId()))
                .sorted(Comparator.comparing(
                                (ListedMember member) -> member.since().orElse(Instant.MIN))
                        .reversed())
                .toList();
    }

    private static String told(ListedMember member) {
        return member.identity().nodeId()
                + member.since()
                        .map(since -> " has been dead since " + since.truncatedTo(ChronoUnit.SECONDS))
                        .orElse(" is dead");
    }
}
