/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A machine with one IPv4 address: its power, its clocks, its ports and its firewall. */
public final class Machine {
    /** The wall clock of every machine at the start of a simulation: 2027-01-01T00:00:00Z. */
    public static final long EPOCH_MILLIS = 1_798_761_600_000L;

    private static final int FIRST_EPHEMERAL_PORT = 32_768;
    private static final int EPHEMERAL_PORTS = 28_000;

    private final Fabric fabric;
    private final Scheduler scheduler;
    private final InetAddress address;
    private final SplittableRandom random;
    private final Map<Machine, Link> links = new HashMap<>();
    private final Map<Integer, UdpSocket> udpPorts = new HashMap<>();
    private final Map<Integer, TcpListener> tcpPorts = new HashMap<>();
    /** The last use of each TCP port, because a firewall rule outlasts the listener. */
    private final Map<Integer, Service> tcpServices = new HashMap<>();

    private final List<Service> blocked = new ArrayList<>();
    private final List<Rejection> rejections = new ArrayList<>();
    private final List<Runnable> afterSuspend = new ArrayList<>();

    private List<InetAddress> addresses;
    private boolean hasPower = true;
    private int powerFailures;
    private int suspensions;
    private long suspendedAtNanos;
    private long monotonicOffsetNanos;
    private long keepAliveNanos = TimeUnit.HOURS.toNanos(2);
    private long wallOffsetMillis = EPOCH_MILLIS;

    Machine(Fabric fabric, InetAddress address) {
        this.fabric = fabric;
        this.scheduler = fabric.scheduler();
        this.address = address;
        this.addresses = List.of(address);
        this.random = scheduler.random("machine " + address.getHostAddress());
        // Monotonic clocks of different machines are unrelated.
        this.monotonicOffsetNanos = random.nextLong(1, TimeUnit.DAYS.toNanos(100));
    }

    public InetAddress address() {
        return address;
    }

    public Fabric fabric() {
        return fabric;
    }

    /** {@return the monotonic clock} Like that of Linux, it stands still during a suspend. */
    public long nanoTime() {
        return monotonicOffsetNanos + (suspensions > 0 ? suspendedAtNanos : scheduler.nowNanos());
    }

    public long currentTimeMillis() {
        return wallOffsetMillis + TimeUnit.NANOSECONDS.toMillis(scheduler.nowNanos());
    }

    long keepAliveNanos() {
        return keepAliveNanos;
    }

    public void setKeepAliveNanos(long nanos) {
        keepAliveNanos = nanos;
    }

    public void stepWallClock(long millis) {
        wallOffsetMillis += millis;
    }

    /** Runs an action when the monotonic clock has reached a time, and the machine is not suspended. */
    public void at(long dueNanos, Runnable action) {
        scheduler.after(dueNanos - nanoTime(), () -> {
            if (suspensions > 0) {
                afterSuspend.add(() -> at(dueNanos, action));
            } else if (nanoTime() < dueNanos) {
                at(dueNanos, action);
            } else {
                action.run();
            }
        });
    }

    /** {@return whether the machine sends and receives packets} */
    public boolean isUp() {
        return hasPower && suspensions == 0 && addresses.contains(address);
    }

    /** {@return the addresses that the operating system reports, without the loopback} */
    public List<InetAddress> addresses() {
        return addresses;
    }

    /** Takes the address away, and returns the action that brings it back. */
    public Runnable loseAddress() {
        return report(List.of());
    }

    /** Like {@link #loseAddress}, but reports another address, which carries no packets. */
    public Runnable replaceAddress() {
        return report(List.of(Fabric.address(new byte[] {(byte) 203, 0, 113, 1})));
    }

    /** Like {@link #loseAddress}, but reports the address of a second interface, which carries no packets. */
    public Runnable loseAddressOfOneInterface() {
        return report(List.of(secondInterface()));
    }

    /** {@return the name of the interface that has one of the {@link #addresses}} */
    public String interfaceOf(InetAddress local) {
        return local.equals(secondInterface()) ? "eth1" : "eth0";
    }

    private static InetAddress secondInterface() {
        return Fabric.address(new byte[] {(byte) 198, 51, 100, 1});
    }

    private Runnable report(List<InetAddress> others) {
        addresses = others;
        return () -> addresses = List.of(address);
    }

    /** Suspends the machine, and returns the action that ends this suspension. */
    public Runnable suspend() {
        if (suspensions++ == 0) {
            suspendedAtNanos = scheduler.nowNanos();
        }
        return () -> {
            if (--suspensions == 0) {
                monotonicOffsetNanos -= scheduler.nowNanos() - suspendedAtNanos;
                afterSuspend.forEach(Runnable::run);
                afterSuspend.clear();
            }
        };
    }

    /** Forgets all sockets without telling their peers. */
    public void powerOff() {
        hasPower = false;
        powerFailures++;
        udpPorts.clear();
        tcpPorts.clear();
    }

    public void powerOn() {
        hasPower = true;
    }

    int powerFailures() {
        return powerFailures;
    }

    /** Drops the incoming packets of a service, and returns the action that removes this rule. */
    public Runnable block(Service service) {
        blocked.add(service);
        return () -> blocked.remove(service);
    }

    private record Rejection(Machine client, Service service) {}

    /** Answers a client's datagrams or new connections as a closed port does, and returns the action that removes this rule. */
    public Runnable reject(Machine client, Service service) {
        Rejection rule = new Rejection(client, service);
        rejections.add(rule);
        return () -> rejections.remove(rule);
    }

    boolean rejects(Machine client, Service service) {
        return fabric.rejects(client, this)
                || (!rejections.isEmpty() && rejections.contains(new Rejection(client, service)));
    }

    void listen(TcpListener listener) {
        tcpPorts.put(listener.local().getPort(), listener);
        tcpServices.put(listener.local().getPort(), listener.service());
    }

    boolean blocksTcp(int port) {
        return blocked.contains(tcpServices.get(port));
    }

    boolean blocks(Service service) {
        return blocked.contains(service);
    }

    /** {@return the machine that has an address, as seen from this one; null if there is none} */
    @Nullable
    Machine route(InetAddress target) {
        return target.isLoopbackAddress() ? this : fabric.machineAt(target);
    }

    Link linkTo(Machine target) {
        return links.computeIfAbsent(target, other -> new Link(fabric, this, other));
    }

    /** {@return the address that packets to the target are sent from} */
    public InetAddress sourceFor(InetAddress target) {
        return target.isLoopbackAddress() ? target : address;
    }

    public boolean isUdpPortInUse(int port) {
        return udpPorts.containsKey(port);
    }

    public int udpSocketCount() {
        return udpPorts.size();
    }

    Map<Integer, UdpSocket> udpPorts() {
        return udpPorts;
    }

    Map<Integer, TcpListener> tcpPorts() {
        return tcpPorts;
    }

    /** {@return the address that a bind to the wanted one yields} */
    InetSocketAddress claim(InetSocketAddress wanted, Map<Integer, ?> ports) throws BindException {
        InetAddress ip = wanted.getAddress();
        if (!ip.isAnyLocalAddress() && !ip.isLoopbackAddress() && !ip.equals(address)) {
            throw new BindException("Cannot assign requested address");
        }
        if (ports.containsKey(wanted.getPort())) {
            throw new BindException("Address already in use");
        }
        return wanted.getPort() == 0 ? new InetSocketAddress(ip, freePort(ports)) : wanted;
    }

    int freePort(Map<Integer, ?> ports) {
        int port;
        do {
            port = FIRST_EPHEMERAL_PORT + random.nextInt(EPHEMERAL_PORTS);
        } while (ports.containsKey(port));
        return port;
    }

    /** {@return whether a socket that is bound to an address receives the packets for the target} */
    static boolean matches(InetSocketAddress bound, InetSocketAddress target) {
        return bound.getAddress().isAnyLocalAddress() || bound.getAddress().equals(target.getAddress());
    }

    @Override
    public String toString() {
        return address.getHostAddress();
    }
}
