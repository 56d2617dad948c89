/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Unchanged MicroRaft nodes on one thread, in virtual time, with a network that a test controls. Each node's name is one
 * letter, and a string such as "abc" is a set of nodes. It uses only MicroRaft's API, so it can be attached to a report.
 */
final class PlainRaftGroup {
    record Name(char letter) implements RaftEndpoint {
        @Override
        public Object getId() {
            return letter;
        }
    }

    record Packet(char from, char to, RaftMessage message) {
        boolean involves(char node) {
            return from == node || to == node;
        }

        boolean crosses(String side) {
            return (side.indexOf(from) < 0) != (side.indexOf(to) < 0);
        }
    }

    private record Task(long dueMillis, long order, char node, boolean isTimer, Runnable work) {}

    private final RaftConfig config;
    private final List<RaftEndpoint> initialVoters;
    private final Map<Character, Node> nodes = new LinkedHashMap<>();
    private final Map<Character, RaftNode> started = new LinkedHashMap<>();
    private final List<Packet> delivered = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final NavigableSet<Task> tasks =
            new TreeSet<>(Comparator.comparingLong(Task::dueMillis).thenComparingLong(Task::order));

    private Predicate<Packet> isLost = packet -> false;
    private ToLongFunction<Packet> latencyMillis = packet -> 0;
    private long nowMillis = Duration.ofDays(1).toMillis();
    private long order;

    /** Starts the voters. No timer runs until the test lets time pass. */
    PlainRaftGroup(RaftConfig config, String voters) {
        this.config = config;
        this.initialVoters = voters.chars()
                .<RaftEndpoint>mapToObj(letter -> new Name((char) letter))
                .toList();
        voters.chars().forEach(letter -> start((char) letter));
    }

    /** {@return a group whose first voter leads in term 1, and has committed its first entry} */
    static PlainRaftGroup led(RaftConfig config, String voters) {
        PlainRaftGroup group = new PlainRaftGroup(config, voters);
        char first = voters.charAt(0);
        group.lose(packet -> packet.from() != first && packet.message() instanceof PreVoteRequest);
        group.run(1);
        group.heal();
        if (!group.leaders().equals(String.valueOf(first))) {
            throw new AssertionError("the leaders are '" + group.leaders() + "'");
        }
        return group;
    }

    /** {@return a builder with this group's clock, network and state machine, but without an identity} */
    RaftNode.RaftNodeBuilder builder(char name) {
        Node node = new Node(name);
        nodes.put(name, node);
        return RaftNode.newBuilder()
                .setGroupId("group")
                .setConfig(config)
                .setExecutor(node)
                .setTransport(node)
                .setStateMachine(node)
                .setRandom(new Random(name * 0x9E3779B97F4A7C15L))
                .setClock(new VirtualClock());
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    void start(char name) {
        RaftNode node = builder(name)
                .setLocalEndpoint(new Name(name))
                .setInitialGroupMembers(initialVoters)
                .build();
        started.put(name, node);
        node.start();
    }

    RaftNode node(char name) {
        return Objects.requireNonNull(started.get(name));
    }

    /** {@return the nodes that consider themselves the leader} */
    String leaders() {
        StringBuilder leaders = new StringBuilder();
        started.keySet().stream()
                .filter(name -> new Name(name).equals(node(name).getTerm().getLeaderEndpoint()))
                .forEach(leaders::append);
        return leaders.toString();
    }

    /** {@return the operations that a node has applied} */
    List<Object> applied(char name) {
        return List.copyOf(Objects.requireNonNull(nodes.get(name)).applied);
    }

    /** {@return the messages that have arrived} */
    List<Packet> delivered() {
        return List.copyOf(delivered);
    }

    /** Loses these messages from now on, and no others. */
    void lose(Predicate<Packet> lost) {
        isLost = lost;
    }

    void heal() {
        lose(packet -> false);
    }

    void delay(ToLongFunction<Packet> millis) {
        latencyMillis = millis;
    }

    /** {@return the result of a write, after all that takes no time has happened} */
    CompletableFuture<?> write(char leader, String operation) {
        return settled(node(leader).replicate(operation));
    }

    /** {@return the result of a membership change, after all that takes no time has happened} */
    CompletableFuture<?> change(char leader, MembershipChangeMode mode, char member) {
        RaftNode node = node(leader);
        return settled(node.changeMembership(
                new Name(member), mode, node.getCommittedMembers().getLogIndex()));
    }

    <T> CompletableFuture<T> settled(CompletableFuture<T> result) {
        run(0);
        return result;
    }

    void run(long seconds) {
        run(seconds, name -> true);
    }

    /** Lets time pass. The timers of the other nodes are late, which decides who notices a missing leader first. */
    void run(long seconds, String punctual) {
        run(seconds, name -> punctual.indexOf(name) >= 0);
    }

    private void run(long seconds, Predicate<Character> isPunctual) {
        long end = nowMillis + seconds * 1_000;
        List<Task> late = new ArrayList<>();
        while (!tasks.isEmpty() && tasks.first().dueMillis() <= end) {
            Task task = Objects.requireNonNull(tasks.pollFirst());
            if (task.isTimer() && (seconds == 0 || !isPunctual.test(task.node()))) {
                late.add(task);
            } else {
                nowMillis = Math.max(nowMillis, task.dueMillis());
                try {
                    task.work().run();
                } catch (RuntimeException | AssertionError thrown) {
                    failures.add(thrown);
                }
            }
        }
        tasks.addAll(late);
        nowMillis = end;
    }

    /** {@return what the tasks have thrown} */
    List<Throwable> failures() {
        return List.copyOf(failures);
    }

    /** Its state is the list of the applied operations. The query "read" returns that list. */
    private final class Node implements RaftNodeExecutor, Transport, StateMachine {
        private static final String NEW_TERM = "new term";

        private final char name;
        private final List<Object> applied = new ArrayList<>();

        Node(char name) {
            this.name = name;
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(new Task(nowMillis, order++, name, false, task));
        }

        @Override
        public void submit(Runnable task) {
            execute(task);
        }

        @Override
        public void schedule(Runnable task, long delay, TimeUnit unit) {
            tasks.add(new Task(nowMillis + unit.toMillis(delay), order++, name, true, task));
        }

        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            Packet packet = new Packet(name, ((Name) target).letter(), message);
            if (!isLost.test(packet)) {
                tasks.add(new Task(nowMillis + latencyMillis.applyAsLong(packet), order++, packet.to(), false, () -> {
                    delivered.add(packet);
                    node(packet.to()).handle(message);
                }));
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return true;
        }

        @Override
        public Object runOperation(long index, Object operation) {
            if (operation.equals("read")) {
                return List.copyOf(applied);
            }
            return operation.equals(NEW_TERM) || applied.add(operation);
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            chunks.accept(List.copyOf(applied));
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {
            applied.clear();
            applied.addAll((List<?>) chunks.get(0));
        }

        @Override
        public Object getNewTermOperation() {
            return NEW_TERM;
        }
    }

    private final class VirtualClock extends Clock {
        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(nowMillis);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
