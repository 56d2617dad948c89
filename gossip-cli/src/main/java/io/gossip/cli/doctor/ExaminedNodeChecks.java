/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.DiagnosticEvidence.DigestSize;
import io.gossip.cli.doctor.DiagnosticEvidence.ListedMember;
import io.gossip.cli.doctor.DiagnosticEvidence.Tcp;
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

/** Checks of the examined member itself, based on its own report and on probes of its advertised address. */
final class ExaminedNodeChecks {
    private static final double HIGH_DIGEST = 0.7; // the member logs a warning at the same level
    private static final double V2_BYTES_PER_MEMBER = 2.5;
    private static final long MANY_DEAD = 10;
    private static final int MAX_NAMES = 5;

    private ExaminedNodeChecks() {}

    /** Checks the health that the member reports. */
    static void health(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        DiagnosticEvidence.Health health = evidence.node().health();
        if (!health.socketState().equals("open")) {
            diagnosis.problem(
                    "the member's UDP socket is " + health.socketState()
                            + health.socketError().map(error -> ": " + error).orElse(""),
                    "check the member's log for the cause. The member keeps trying to reopen the socket");
        }
        health.storeError()
                .ifPresent(error -> diagnosis.problem(
                        "the member cannot persist its keys: " + error,
                        "check the free space, the permissions and the disk of its --data-dir. The member retries"
                                + " automatically"));
        if (!health.ready()) {
            boolean awaitsPeer = !health.answered()
                    && !health.superseded()
                    && health.socketState().equals("open");
            diagnosis.warning(
                    "the member is not ready: " + health.readiness(),
                    awaitsPeer
                            ? "check that its seed nodes are running and reachable. If it is the first member of a new"
                                    + " cluster, start a second one or set --ready-timeout"
                            : "fix this cause first. The other findings and the member's log have the details");
        }
    }

    /** Checks that members on other machines can use the advertised address. */
    static void addressKind(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        GossipAddress own = evidence.node().self().gossipAddress();
        if (own.isWildcard() || own.isGroup() || own.port() == 0) {
            diagnosis.problem(
                    "the advertised address " + own + " is a wildcard, multicast or broadcast address, or has port 0",
                    "set --advertise-addr to the HOST:PORT at which the other members reach this member");
            return;
        }
        boolean isForRemote = evidence.others().stream()
                        .anyMatch(member ->
                                !EvidenceCollector.isLoopback(member.identity().gossipAddress()))
                || evidence.node().seedNodes().stream().anyMatch(address -> !EvidenceCollector.isLoopback(address));
        if (EvidenceCollector.isLoopback(own) && isForRemote) {
            diagnosis.problem(
                    "the member advertises the loopback address " + own + " to members on other machines",
                    "set --gossip-addr to a HOST:PORT of the member's machine that the other members can reach, and"
                            + " remove or correct --advertise-addr if it is set");
        }
    }

    /** Checks that the advertised address responds. */
    static void ownAddress(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        GossipAddress own = evidence.node().self().gossipAddress();
        evidence.probe(own).ifPresent(probe -> {
            switch (probe.udp()) {
                case RESPONDS -> {}
                case ENCRYPTED ->
                    diagnosis.note(
                            "gossip is encrypted, so UDP ports were not probed and Rust members cannot join",
                            "nothing needs to be fixed. To probe the ports, pass the member's secret file to the"
                                    + " doctor with --secret-file");
                case OTHER_CLUSTER ->
                    diagnosis.problem(
                            "a member of another cluster responds at the advertised address " + own,
                            "set --advertise-addr to the address at which other members reach this member's"
                                    + " --gossip-addr");
                case REFUSED ->
                    diagnosis.problem(
                            "nothing is listening at the advertised address " + own + " (UDP)",
                            "set --advertise-addr to the address at which other members reach --gossip-addr. Behind"
                                    + " NAT, forward this UDP port");
                case SILENT -> {
                    if (probe.tcp() == Tcp.SILENT) {
                        diagnosis.problem(
                                "the advertised address " + own + " responds to neither UDP nor TCP",
                                "run the doctor from the members' network. If the result is the same, allow UDP to this"
                                        + " port in firewalls, or set --advertise-addr to the member's gossip address");
                    } else {
                        diagnosis.problem(
                                "the advertised address " + own
                                        + " does not respond to UDP, although its machine is reachable over TCP",
                                "allow UDP to this port in firewalls and security groups, or set --advertise-addr to the"
                                        + " member's gossip address");
                    }
                }
            }
        });
    }

    /** Checks that no two live members share a node id or an address. */
    static void duplicates(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        if (evidence.node().health().superseded()) {
            diagnosis.problem(
                    "another live member has this member's node id '"
                            + evidence.node().self().nodeId() + "' and a higher generation",
                    "stop one of the two members, or give each a unique --node-id");
        }
        repeated(evidence, member -> member.identity().nodeId())
                .forEach((nodeId, count) -> diagnosis.problem(
                        "node id '" + nodeId + "' is used by " + count + " live members",
                        "stop all but one of them, or give each a unique --node-id"));
        repeated(evidence, member -> member.identity().gossipAddress().toString())
                .forEach((address, count) -> diagnosis.warning(
                        count + " live members advertise the address " + address,
                        "give each a unique --advertise-addr. If a member was restarted with a new node id, wait"
                                + " until its old identity is declared dead"));
    }

    private static Map<String, Integer> repeated(DiagnosticEvidence evidence, Function<ListedMember, String> property) {
        Map<String, Integer> counts = new TreeMap<>();
        evidence.members().stream()
                .filter(ListedMember::isLive)
                .forEach(member -> counts.merge(property.apply(member), 1, Integer::sum));
        counts.values().removeIf(count -> count < 2);
        return counts;
    }

    /** Checks that the digest fits in a datagram with capacity to spare. */
    static void digest(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        DigestSize digest = evidence.node().digest();
        boolean isCompact = evidence.node().protocolVersion().equals("v2");
        // With v2, the reported size may be that of a v0 SYN to a member that is not live, for which a partial digest
        // is sufficient.
        if (isCompact && V2_BYTES_PER_MEMBER * evidence.members().size() < HIGH_DIGEST * digest.limit()) {
            return;
        }
        String advice = "the digest grows with the member list, including dead members. On all members, lower"
                + " --dead-node-grace-period"
                + (isCompact
                        ? " or raise --max-datagram"
                        : ", raise --max-datagram if it is below 65507, set --protocol auto, or use shorter node ids");
        if (digest.partial() > 0) {
            diagnosis.problem(
                    "the digest does not fit in a datagram, so " + digest.partial()
                            + " messages have carried a partial digest since the member started",
                    advice);
        } else if (digest.bytes() >= HIGH_DIGEST * digest.limit()) {
            diagnosis.warning(
                    "the digest takes " + 100L * digest.bytes() / digest.limit() + " % of a datagram (" + digest.bytes()
                            + " of " + digest.limit() + " bytes)",
                    advice);
        }
    }

    /** Reports dead members, and warns if most listed members are dead or have left. */
    static void deadMembers(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        List<ListedMember> dead = dead(evidence.members());
        if (!dead.isEmpty()) {
            diagnosis.note(
                    dead.stream()
                                    .limit(MAX_NAMES)
                                    .map(ExaminedNodeChecks::describeDeath)
                                    .collect(Collectors.joining(", "))
                            + (dead.size() > MAX_NAMES ? " and " + (dead.size() - MAX_NAMES) + " more" : ""),
                    "restart the members that should be running, and let the others expire after"
                            + " --dead-node-grace-period. To remove one sooner, run 'gossip remove NODE' against each"
                            + " live member");
        }
        long live = evidence.members().stream().filter(ListedMember::isLive).count();
        long gone = evidence.members().size() - live;
        if (gone >= MANY_DEAD && gone > live) {
            diagnosis.warning(
                    gone + " of " + evidence.members().size() + " listed members are dead or have left",
                    "lower --dead-node-grace-period on all members and give each a fixed --node-id, or run"
                            + " 'gossip remove NODE' against each live member. If NODE has restarted, add --generation N"
                            + " with the generation of its dead entry");
        }
    }

    /** Returns the dead members that have not restarted under the same node id, most recent first. */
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

    private static String describeDeath(ListedMember member) {
        return member.identity().nodeId()
                + member.since()
                        .map(since -> " has been dead since " + since.truncatedTo(ChronoUnit.SECONDS))
                        .orElse(" is dead");
    }
}
