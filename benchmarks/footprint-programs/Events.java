/* SPDX-License-Identifier: Apache-2.0 */

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ReadyPublication;
import io.gossip.transport.GossipNodeOptions;
import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.transport.netty.tcp.TcpTransportFactory;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Five members in one JVM, for {@code benchmarks/events}. The first changes a value, and the program measures the time until the
 * handlers of all others have read it. A random pause precedes each change, so that the changes do not follow the members' timers.
 *
 * <p>Arguments: the column, which is {@code gossip} or a name of ScaleCube, the first port, and the number of changes.
 */
public final class Events {
    private static final int MEMBERS = 5;
    private static final int WARM_UP_CHANGES = 10;
    private static final String KEY = "shard";

    private record Event(int port, String value, long nanos) {}

    private static final BlockingQueue<Event> EVENTS = new LinkedBlockingQueue<>();

    private Events() {}

    public static void main(String[] args) {
        try {
            run(args[0], Integer.parseInt(args[1]), Integer.parseInt(args[2]));
            System.exit(0);
        } catch (Exception failure) {
            failure.printStackTrace();
            System.exit(1);
        }
    }

    private static void run(String column, int firstPort, int changes) throws InterruptedException {
        boolean isGossip = column.equals("gossip");
        Consumer<String> writer = isGossip ? gossip(firstPort, firstPort) : scaleCube(firstPort, firstPort);
        for (int port = firstPort + 1; port < firstPort + MEMBERS; port++) {
            var _ = isGossip ? gossip(port, firstPort) : scaleCube(port, firstPort);
        }
        Random random = new Random(firstPort);
        double[] millis = new double[changes];
        for (int change = -WARM_UP_CHANGES; change < changes; change++) {
            Thread.sleep(random.nextInt(200) + 10);
            long nanos = spread(writer, "value " + change);
            if (change >= 0) {
                millis[change] = nanos / 1e6;
            }
        }
        Arrays.sort(millis);
        String row = "from a change to its event at all members, %s\t%s\tms\t%.3f%n";
        System.out.printf(Locale.ROOT, row, "median", column, millis[changes / 2]);
        System.out.printf(Locale.ROOT, row, "90th percentile", column, millis[changes * 9 / 10]);
    }

    private static long spread(Consumer<String> writer, String value) throws InterruptedException {
        Set<Integer> informed = new HashSet<>();
        long begun = System.nanoTime();
        long last = begun;
        writer.accept(value);
        while (informed.size() < MEMBERS - 1) {
            Event event = Objects.requireNonNull(EVENTS.poll(1, TimeUnit.MINUTES), "a member has missed " + value);
            if (event.value().equals(value) && informed.add(event.port())) {
                last = Math.max(last, event.nanos());
            }
        }
        return last - begun;
    }

    private static Consumer<String> gossip(int port, int seedPort) {
        Vertx vertx = Vertx.vertx();
        if (port != seedPort) {
            vertx.eventBus().<ReadyPublication>localConsumer("gossip.ready", message -> {
                for (var members : List.of(message.body().added(), message.body().updated())) {
                    members.forEach(member -> member.value(KEY).ifPresent(value -> received(port, value)));
                }
            });
        }
        GossipNodeOptions node = new GossipNodeOptions()
                .setListenAddress("127.0.0.1:" + port)
                .setSeedNodes(List.of("127.0.0.1:" + seedPort));
        vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node))).await();
        GossipService service = GossipService.create(vertx);
        return value -> service.set(KEY, value).await();
    }

    private static Consumer<String> scaleCube(int port, int seedPort) {
        String[] seeds = port == seedPort ? new String[0] : new String[] {"127.0.0.1:" + seedPort};
        Cluster cluster = new ClusterImpl()
                .config(config -> config.externalHost("127.0.0.1").metadata(""))
                .transport(transport -> transport.port(port))
                .transportFactory(TcpTransportFactory::new)
                .membership(membership -> membership.seedMembers(seeds))
                .handler(own -> new ClusterMessageHandler() {
                    @Override
                    public void onMembershipEvent(MembershipEvent event) {
                        if (port != seedPort && (event.isAdded() || event.isUpdated())) {
                            own.<String>metadata(event.member()).ifPresent(value -> received(port, value));
                        }
                    }
                })
                .startAwait();
        return value -> cluster.updateMetadata(value).block(Duration.ofMinutes(1));
    }

    private static void received(int port, String value) {
        EVENTS.add(new Event(port, value, System.nanoTime()));
    }
}
