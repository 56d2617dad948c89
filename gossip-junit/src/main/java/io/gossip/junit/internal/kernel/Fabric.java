/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The machines of a simulation, and the faults of the links between them. */
public final class Fabric {
    /** The machines share 192.0.2.0/24, which is reserved for documentation (RFC 5737) and so is nobody's real address. */
    private static final int MAX_MACHINES = 254;

    private record IdleTimeout(Machine machine, long nanos, long sinceNanos, Consumer<Flow> listener) {}

    private final Scheduler scheduler;
    private final Trace trace;
    private final Map<InetAddress, Machine> machines = new HashMap<>();
    private final List<Impairment> impairments = new ArrayList<>();
    private final List<IdleTimeout> idleTimeouts = new ArrayList<>();
    private final List<Set<Machine>> firewalls = new ArrayList<>();
    private final Set<Flow> flows = new LinkedHashSet<>();
    private long sentBytes;

    public Fabric(Scheduler scheduler, Trace trace) {
        this.scheduler = scheduler;
        this.trace = trace;
    }

    /** Adds a machine at the next free address. */
    public Machine addMachine() {
        if (machines.size() == MAX_MACHINES) {
            throw new IllegalStateException(
                    "A simulation has at most " + MAX_MACHINES + " hosts. Start the next member on an existing one");
        }
        InetAddress address = address(new byte[] {(byte) 192, 0, 2, (byte) (machines.size() + 1)});
        Machine machine = new Machine(this, address);
        machines.put(address, machine);
        return machine;
    }

    static InetAddress address(byte[] ip) {
        try {
            return InetAddress.getByAddress(ip);
        } catch (UnknownHostException e) {
            throw new AssertionError("4 or 16 bytes are always an address", e);
        }
    }

    /** Applies an impairment, and returns the action that ends it. */
    public Runnable impair(Impairment impairment) {
        impairments.add(impairment);
        return () -> impairments.remove(impairment);
    }

    /** Resets the connections between some machines and all others, and refuses new ones and datagrams. Returns the action that ends this. */
    public Runnable rejectAround(Set<Machine> inside) {
        firewalls.add(inside);
        flows().stream().filter(flow -> rejects(flow.client(), flow.server())).forEach(Flow::reset);
        return () -> firewalls.remove(inside);
    }

    boolean rejects(Machine client, Machine server) {
        return !firewalls.isEmpty()
                && firewalls.stream().anyMatch(inside -> inside.contains(client) != inside.contains(server));
    }

    /** Drops each connection between a machine and another once it has been idle for that long. Returns the action that ends this. */
    public Runnable limitIdleTime(Machine machine, long nanos, Consumer<Flow> listener) {
        IdleTimeout timeout = new IdleTimeout(machine, nanos, scheduler.nowNanos(), listener);
        idleTimeouts.add(timeout);
        return () -> {
            flows.forEach(this::forgetIfIdle);
            idleTimeouts.remove(timeout);
        };
    }

    void forgetIfIdle(Flow flow) {
        for (IdleTimeout timeout : idleTimeouts) {
            boolean crosses =
                    flow.client().equals(timeout.machine()) != flow.server().equals(timeout.machine());
            long idleNanos = scheduler.nowNanos() - Math.max(timeout.sinceNanos(), flow.lastPacketNanos());
            if (crosses && idleNanos >= timeout.nanos() && !flow.isDropped()) {
                flow.drop(true, true);
                timeout.listener().accept(flow);
            }
        }
    }

    void opened(Flow flow) {
        flows.add(flow);
    }

    void ended(Flow flow) {
        flows.remove(flow);
    }

    /** {@return the open connections, oldest first} */
    public List<Flow> flows() {
        return flows.stream().filter(Flow::isOpen).toList();
    }

    void countSent(int bytes) {
        sentBytes += bytes;
    }

    /** {@return the size of all packets so far, with their headers} */
    public long sentBytes() {
        return sentBytes;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public Trace trace() {
        return trace;
    }

    List<Impairment> impairments() {
        return impairments;
    }

    @Nullable
    Machine machineAt(InetAddress address) {
        return machines.get(address);
    }
}
