/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.GossipNode;
import io.gossip.transport.TransportHealth;
import io.gossip.transport.internal.health.NodeHealth;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The one list of a member's problems, from which all checks, the meters, the dashboard and the doctor take their answers.
 * The {@link Kind} of a problem alone decides which checks it fails.
 *
 * <p>The list has the problems of the node, followed by those of its cluster manager. Reading it never involves the node's
 * event loop, because the end of that loop is one of the problems.
 *
 * <p><b>Threads:</b> may be used on any thread, and never blocks.
 */
public final class Health {
    private Health() {}

    /** {@return the current problems} */
    public static List<Problem> problems(GossipNode node) {
        List<Problem> problems = ofNode(node);
        Ports.manager(node)
                .ifPresent(manager -> problems.addAll(manager.summary().problems()));
        return List.copyOf(problems);
    }

    /**
     * Returns the problems for a probe. If the event loop is late, this takes up to half a second, to tell a blocked loop
     * from a process that has just resumed.
     */
    public static Future<List<Problem>> probe(GossipNode node) {
        NodeHealth health = NodeInternals.of(node).health();
        health.address().check();
        return health.loop().decided().map(decided -> problems(node));
    }

    /** {@return the status of the node's cluster manager, with all problems of the member; empty if it has none} */
    public static Optional<ClusterManagerStatus> managerStatus(GossipNode node) {
        return managerStatus(node, ManagerPort::status);
    }

    /** {@return the same as {@link #managerStatus(GossipNode)}, except that the list of maps may be empty} */
    public static Optional<ClusterManagerStatus> managerSummary(GossipNode node) {
        return managerStatus(node, ManagerPort::summary);
    }

    private static Optional<ClusterManagerStatus> managerStatus(
            GossipNode node, Function<ManagerPort, ClusterManagerStatus> read) {
        return Ports.manager(node).map(read).map(status -> {
            List<Problem> problems = ofNode(node);
            problems.addAll(status.problems());
            return new ClusterManagerStatus(
                    problems,
                    status.maps(),
                    status.bytes(),
                    status.limitBytes(),
                    status.laggingMembers(),
                    status.rejectedWrites(),
                    status.timeouts());
        });
    }

    /** {@return why the member is held, with the likely causes and the way out; empty if it is not held} */
    public static Optional<String> holdReason(GossipNode node) {
        return problems(node).stream()
                .filter(problem -> problem.kind() == Kind.START_HELD)
                .map(Problem::message)
                .findFirst();
    }

    /** {@return whether a member with these problems may receive requests} */
    public static boolean isReady(List<Problem> problems) {
        return problems.stream().noneMatch(problem -> problem.kind().isDown());
    }

    /** {@return whether a member with these problems is better left running than restarted} */
    public static boolean isAlive(List<Problem> problems) {
        return problems.stream().noneMatch(problem -> problem.kind().needsRestart());
    }

    /** {@return the problems as one line} */
    public static String describe(List<Problem> problems) {
        return problems.stream()
                .map(problem -> (problem.kind().isDown() ? "down (" : "degraded (")
                        + problem.kind().label() + "): " + problem.message())
                .collect(Collectors.joining("; "));
    }

    private static List<Problem> ofNode(GossipNode node) {
        NodeHealth health = NodeInternals.of(node).health();
        health.address().refresh();
        List<Problem> problems = new ArrayList<>();
        loop(health).ifPresent(problems::add);
        address(health).or(() -> socket(node.health())).ifPresent(problems::add);
        if (health.isDisplaced()) {
            problems.add(new Problem(
                    Kind.DISPLACED,
                    "Another live member has the same node id and a greater generation."
                            + " Stop one of them, or give each its own node-id"));
        }
        ReloadHealth.problem(node).ifPresent(problems::add);
        Ports.group(node).ifPresent(group -> problems.addAll(group.problems()));
        StorageAdmin.of(node).ifPresent(storage -> problems.addAll(StorageProblems.of(storage.latest())));
        return problems;
    }

    private static Optional<Problem> loop(NodeHealth health) {
        return switch (health.loop().state()) {
            case RUNNING, OVERDUE -> Optional.empty();
            case BLOCKED ->
                problem(
                        Kind.LOOP_BLOCKED,
                        "The event loop of the node is more than 2 s late. Take a thread dump to find what blocks it");
            case STOPPED ->
                problem(
                        Kind.LOOP_STOPPED,
                        "The event loop of the node has not run its timers for more than 4 s."
                                + " Take a thread dump to find what blocks it, and restart the process");
            case ENDED ->
                problem(
                        Kind.LOOP_STOPPED,
                        "The event loop of the node has ended."
                                + " Look for an error such as OutOfMemoryError in the log, and restart the process");
        };
    }

    private static Optional<Problem> address(NodeHealth health) {
        String lost = "The machine no longer has this member's address "
                + health.address().address().getHostAddress();
        return switch (health.address().state()) {
            case PRESENT -> Optional.empty();
            case GONE -> problem(Kind.OFFLINE, lost + ". Check the network interface, and any configured address");
            case REPLACED -> problem(Kind.ADDRESS_LOST, lost + ", but another one. Restart the process to use that");
        };
    }

    private static Optional<Problem> socket(TransportHealth transport) {
        return switch (transport.state()) {
            case OPEN -> Optional.empty();
            case CLOSED -> problem(Kind.OFFLINE, "The node is closed. Start a new one to join the cluster again");
            case REOPENING ->
                problem(
                        Kind.OFFLINE,
                        "The gossip socket is broken and being reopened: "
                                + transport.lastError().map(Explanation::name).orElse("unknown cause")
                                + ". If this lasts, check the network interface, and that no other process has the port");
        };
    }

    private static Optional<Problem> problem(Kind kind, String message) {
        return Optional.of(new Problem(kind, message));
    }
}
