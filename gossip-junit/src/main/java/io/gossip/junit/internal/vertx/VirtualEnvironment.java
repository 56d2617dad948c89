/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.gossip.junit.internal.kernel.Machine;
import io.gossip.junit.internal.kernel.UdpSocket;
import io.gossip.transport.internal.environment.Disk;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.HostRoutingTable;
import io.gossip.transport.internal.environment.PortProbeDatagram;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/** The clocks, randomness, executors, routes and name resolution of one simulated process. */
final class VirtualEnvironment implements Environment, HostRoutingTable {
    /** The same on every machine, because the default limits of a member follow from it. */
    private static final long HEAP_BYTES = 512L << 20;

    private final VirtualProcess process;
    private final Machine machine;
    private final Function<String, Future<List<byte[]>>> nameServer;
    private final SplittableRandom random;
    private final ProcessSettings settings;

    VirtualEnvironment(
            VirtualProcess process, Function<String, Future<List<byte[]>>> nameServer, Map<String, String> variables) {
        this.settings = new ProcessSettings(variables, Properties::new);
        this.process = process;
        this.machine = process.machine();
        this.nameServer = nameServer;
        this.random = process.random().split();
    }

    @Override
    public long nanoTime() {
        return machine.nanoTime() + process.leadNanos();
    }

    @Override
    public long currentTimeMillis() {
        return machine.currentTimeMillis();
    }

    @Override
    public void fillSecretId(byte[] id) {
        random.nextBytes(id);
    }

    @Override
    public long newRandomSeed() {
        return random.nextLong();
    }

    @Override
    public long maxHeapBytes() {
        return HEAP_BYTES;
    }

    @Override
    public ProcessSettings settings() {
        return settings;
    }

    @Override
    public Disk disk() {
        return process.disk();
    }

    @Override
    public Runnable onExit(Supplier<CompletableFuture<Void>> task, Duration limit) {
        return () -> {};
    }

    @Override
    public boolean isSimulated() {
        return true;
    }

    @Override
    public Pool newPool(String name, int threads, int maxQueued) {
        List<VirtualLoop> loops = new ArrayList<>(List.of(process.newLoop(VirtualLoop.Role.WORKER)));
        return new Pool() {
            @Override
            public void execute(Runnable task) {
                // Only the disk keeps a thread busy.
                if (loops.size() < threads && loops.stream().allMatch(busy -> busy.leadNanos() > 0)) {
                    loops.add(process.newLoop(VirtualLoop.Role.WORKER));
                }
                VirtualLoop loop = Collections.min(loops, Comparator.comparingLong(VirtualLoop::leadNanos));
                if (loop.queuedTasks() >= maxQueued) {
                    throw new RejectedExecutionException("The queue of " + name + " is full");
                }
                loop.execute(task);
            }

            @Override
            public void release() {
                // There is no thread to end.
            }
        };
    }

    @Override
    public Future<List<byte[]>> resolve(Context context, String host) {
        Promise<List<byte[]>> result = ((ContextInternal) context).promise();
        nameServer
                .apply(host)
                .onComplete(answer -> process.startThread(() -> {
                    if (!((ContextInternal) context).nettyEventLoop().isShutdown()) {
                        result.handle(answer);
                    }
                }));
        return result.future();
    }

    @Override
    public HostRoutingTable routes() {
        return this;
    }

    @Override
    public Optional<InetAddress> sourceFor(InetAddress target) {
        if (!(target instanceof Inet4Address)) {
            return Optional.empty();
        }
        return target.isLoopbackAddress()
                ? Optional.of(target)
                : machine.addresses().stream().findFirst();
    }

    @Override
    public List<InetAddress> defaultSources() {
        return List.of(machine.address());
    }

    @Override
    public List<InetAddress> localAddresses() {
        return List.of(machine.address(), NetUtil.LOCALHOST4);
    }

    @Override
    public int refusalDelayMillis() {
        return 0;
    }

    @Override
    public PortProbe probeUdp(InetSocketAddress target) {
        try {
            UdpSocket socket = new UdpSocket(machine, new InetSocketAddress(machine.address(), 0), () -> {});
            socket.send(PortProbeDatagram.bytes(), target);
            socket.close(); // frees the port; the refusal is still recorded
            return socket::wasRefused;
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isUdpPortInUse(InetSocketAddress address) {
        return machine.isUdpPortInUse(address.getPort());
    }

    @Override
    public boolean lacksAddress(InetAddress address) {
        return !machine.addresses().contains(address);
    }

    @Override
    public Optional<String> interfaceOf(InetAddress address) {
        return lacksAddress(address) ? Optional.empty() : Optional.of(machine.interfaceOf(address));
    }
}
