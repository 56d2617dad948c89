/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.Fault;
import io.gossip.transport.internal.environment.NoSuchHostException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Resolves the host names in the members' settings. A lookup takes 1 ms unless a fault delays it, and nothing is cached. */
public final class NameServer {
    private static final Duration LOOKUP_TIME = Duration.ofMillis(1);

    private record Delay(String name, Duration duration) {}

    private record Stale(String name, List<Host> hosts) {}

    private final Simulation simulation;
    private final Map<String, Supplier<List<Host>>> records = new HashMap<>();
    private final List<Delay> delays = new ArrayList<>();
    private final List<Stale> stale = new ArrayList<>();
    private final List<String> failing = new ArrayList<>();
    private final Buffer hostsFile = Buffer.buffer("127.0.0.1 localhost");
    private final Map<String, Integer> lineOffsets = new HashMap<>();

    NameServer(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Makes a name resolve to the hosts that the supplier returns at each lookup. With no hosts, the name is unknown. */
    public void put(String name, Supplier<List<Host>> hosts) {
        records.put(name, hosts);
    }

    /** Makes a name resolve to this host only, also for the clients of Vert.x. Their lookups take no time and have no faults. */
    public void publish(String name, Host host) {
        put(name, () -> List.of(host));
        Integer previous = lineOffsets.put(name, hostsFile.length() + 1);
        if (previous != null) {
            hostsFile.setString(previous, "#"); // the running processes share the buffer, which cannot shrink
        }
        hostsFile.appendString("\n" + host.address() + " " + name);
    }

    Buffer hostsFile() {
        return hostsFile;
    }

    /** Makes the lookups of a name take longer. */
    public Fault delay(String name, Duration duration) {
        Delay delay = new Delay(name, duration);
        delays.add(delay);
        return simulation.begin(
                "delay the lookups of " + name + " by " + duration.toMillis() + " ms", () -> delays.remove(delay));
    }

    /** Makes the lookups of a name fail as in an outage, which says nothing about the name. Add a {@link #delay} for a name server that does not respond. */
    public Fault fail(String name) {
        failing.add(name);
        return simulation.begin("fail the lookups of " + name, () -> failing.remove(name));
    }

    /** Makes a name keep its current hosts, as a cache does. */
    public Fault freeze(String name) {
        Stale answer = new Stale(name, List.copyOf(hosts(name)));
        stale.add(answer);
        return simulation.begin("freeze " + name + " at " + answer.hosts(), () -> stale.remove(answer));
    }

    private List<Host> hosts(String name) {
        return stale.stream()
                .filter(answer -> answer.name().equals(name))
                .map(Stale::hosts)
                .findFirst()
                .orElseGet(records.getOrDefault(name, List::of));
    }

    Future<List<byte[]>> resolve(String name) {
        boolean isOutage = failing.contains(name);
        List<Host> hosts = isOutage ? List.of() : hosts(name);
        Duration duration = delays.stream()
                .filter(delay -> delay.name().equals(name))
                .map(Delay::duration)
                .reduce(LOOKUP_TIME, Duration::plus);
        Promise<List<byte[]>> answer = Promise.promise();
        simulation.after(duration, () -> {
            if (hosts.isEmpty()) {
                // On some systems, an outage has the same text as an unknown name.
                String text = name + ": Name or service not known";
                answer.fail(isOutage ? new UnknownHostException(text) : new NoSuchHostException(text));
            } else {
                answer.complete(hosts.stream()
                        .map(host -> host.machine().address().getAddress())
                        .toList());
            }
        });
        return answer.future();
    }
}
