/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.kernel.Machine;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A machine with one address. To restart a member at the same address, start it on the same host again. To restart it at another
 * address, add a host.
 */
public final class Host {
    static final int GOSSIP_PORT = 7280;

    private final Simulation simulation;
    private final String name;
    private final Machine machine;
    private final HostDisk disk;
    private final List<Member> members = new ArrayList<>();
    private final Map<String, String> variables = new TreeMap<>();
    private int starts;

    Host(Simulation simulation, String name, Machine machine) {
        this.simulation = simulation;
        this.name = name;
        this.machine = machine;
        this.disk = new HostDisk(simulation, this);
    }

    /** {@return the disk, which keeps its files when processes end} */
    public HostDisk disk() {
        return disk;
    }

    /** {@return the IP address} */
    public String address() {
        return machine.address().getHostAddress();
    }

    /** {@return the address with the default gossip port, for use as a seed node} */
    public String gossipAddress() {
        return address() + ":" + GOSSIP_PORT;
    }

    /** Sets an environment variable for the processes that start later. They never see those of the real process. */
    public Host setVariable(String variable, String value) {
        variables.put(variable, value);
        return this;
    }

    /** Sets {@code net.ipv4.tcp_keepalive_time} for later connections, and the interval of the probes in proportion. The default is two hours. */
    public Host setKeepAliveTime(Duration time) {
        machine.setKeepAliveNanos(time.toNanos());
        return this;
    }

    Map<String, String> variables() {
        return new TreeMap<>(variables);
    }

    /**
     * Starts a process with a clustered Vert.x. The host gets its power back if it had lost it.
     *
     * @param options the options of its cluster manager; copied. As on a real machine, a member without seed nodes listens on the loopback
     */
    public Member start(GossipNodeOptions options) {
        return newMember().startClustered(options);
    }

    /** Starts a process like {@link #start}, but with a plain {@link GossipNode} and no cluster manager, as a seed node often is. */
    public Member startNode(GossipNodeOptions options) {
        return newMember().startPlain(options);
    }

    /** Starts a process with only Vert.x, which is not a member of any cluster. */
    public Member startVertx() {
        return newMember().startVertx();
    }

    private Member newMember() {
        machine.powerOn();
        members.removeIf(Member::hasEnded);
        Member member = new Member(simulation, this, name + "#" + ++starts);
        members.add(member);
        return member;
    }

    /** Cuts the power. The processes end, unflushed writes are dropped or torn, the peers get no FIN or reset, and the address is silent until the next start. */
    public void powerOff() {
        simulation.timeline().note("power off " + name);
        discard();
    }

    void discard() {
        machine.powerOff();
        List.copyOf(members).forEach(Member::exit);
        disk.volume().losePower();
    }

    /** Suspends the machine, as a laptop or a virtual machine is. It sends and receives nothing, and its monotonic clock stands still. The fault outlasts a power failure. */
    public Fault suspend() {
        return simulation.begin("suspend " + name, machine.suspend());
    }

    /** Takes the IP address away, so that the machine is silent. Unlike in Linux, sending reports no error. */
    public Fault loseAddress() {
        return simulation.begin("take the address of " + name, machine.loseAddress());
    }

    /** Like {@link #loseAddress}, but the machine reports another address, as after a new DHCP lease. No member can use that one. */
    public Fault replaceAddress() {
        return simulation.begin("replace the address of " + name, machine.replaceAddress());
    }

    /** Like {@link #loseAddress}, but the machine reports a second interface, which has the default route. */
    public Fault loseAddressOfOneInterface() {
        return simulation.begin("take the address of one interface of " + name, machine.loseAddressOfOneInterface());
    }

    /** Drops the incoming packets for a kind of port, also those of established connections. */
    public Fault block(Port port) {
        return simulation.begin("block the " + port + " port of " + name, machine.block(port.service()));
    }

    /** Answers a client's datagrams or new connections for a kind of port as if that port were closed. */
    public Fault reject(Host client, Port port) {
        return simulation.begin(
                "reject " + client.name + " at the " + port + " port of " + name,
                machine.reject(client.machine, port.service()));
    }

    /** Sets the wall clock forward, or back if the offset is negative. The end of the fault is a jump in the other direction. */
    public Fault jumpClock(Duration offset) {
        long millis = offset.toMillis();
        machine.stepWallClock(millis);
        return simulation.begin(
                "move the clock of " + name + " by " + millis + " ms", () -> machine.stepWallClock(-millis));
    }

    /** {@return the wall clock, in milliseconds since the epoch} */
    public long currentTimeMillis() {
        return machine.currentTimeMillis();
    }

    public int udpSocketCount() {
        return machine.udpSocketCount();
    }

    Machine machine() {
        return machine;
    }

    /** {@return the name} */
    @Override
    public String toString() {
        return name;
    }
}
