/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.engine.WriteResult;
import io.gossip.core.event.ClusterEvent;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.bus.BusKeys;
import io.gossip.transport.context.DedicatedLoop;
import io.gossip.transport.context.TimerHandle;
import io.gossip.transport.context.VertxTimers;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The gossip node of a cluster manager, with what the members say about bus and maps.
 *
 * <p><b>Threads:</b> thread-safe; {@link BusMembers} and {@link SharedMaps} are touched on the context of the node alone, so
 * that what the bus reads and what it is told of come in one order.
 */
final class BusNode {
    private static final Logger LOG = System.getLogger(GossipClusterManager.class.getName());
    private static final long SWEEP_MILLIS = 60_000;

    /** Whoever does not confirm in time is told by gossip all the same. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** Longer, for a member that misses a consumer fails its requests, and no answer to a browser waits for this. */
    private static final Duration REGISTRATION_PATIENCE = Duration.ofSeconds(5);

    /** For messages that were sent before their senders knew that this member closes. */
    private static final long DRAIN_MILLIS = 20;

    private final Vertx vertx;
    private final DedicatedLoop loop;
    private final GossipNode node;
    private final BusMembers members;
    private final SharedMaps maps;
    private final TimerHandle sweeper;
    private final OwnConsumers consumers = new OwnConsumers();
    private final Reunions reunions;
    private final Confirmations writes;
    private final Confirmations registrations;
    /** In a field, since Vert.x holds its hooks weakly. */
    private final Closeable closeHook = closed -> drain().onComplete(drained -> closed.succeed());

    private BusNode(Vertx vertx, DedicatedLoop loop, GossipNode node, BusMembers members) {
        this.loop = loop;
        this.vertx = vertx;
        this.node = node;
        this.members = members;
        this.maps = new SharedMaps(node.self());
        this.reunions = new Reunions(node.self(), new BusConnections(vertx)::renew, this::tell);
        this.writes = new Confirmations(version -> node.awaitKnown(version, members.readers(), PATIENCE));
        this.registrations =
                new Confirmations(version -> node.awaitKnown(version, members.readers(), REGISTRATION_PATIENCE));
        this.sweeper = VertxTimers.setPeriodic(vertx, SWEEP_MILLIS, timer -> sweep());
    }

    /**
     * Starts the node of a cluster manager.
     *
     * @param begun is given the members as soon as they have a list, before anybody is told of them
     * @return the running node, when it follows all changes
     */
    static Future<BusNode> start(Vertx vertx, GossipNodeOptions options, Consumer<BusMembers> begun) {
        DedicatedLoop loop = new DedicatedLoop(vertx);
        return loop.start(() -> startOn(loop, vertx, options, begun));
    }

    // Called on the loop, so the observer is called within each step of the node.
    private static Future<BusNode> startOn(
            DedicatedLoop loop, Vertx vertx, GossipNodeOptions options, Consumer<BusMembers> begun) {
        return GossipNode.start(vertx, options).compose(node -> {
            BusMembers members = new BusMembers(node.self());
            begun.accept(members);
            BusNode bus = new BusNode(vertx, loop, node, members);
            ((VertxInternal) vertx).closeFuture().add(bus.closeHook);
            return node.observe(
                            first -> {
                                members.begin(first);
                                bus.maps.begin(first);
                            },
                            bus::changed)
                    .map(bus);
        });
    }

    GossipNode node() {
        return node;
    }

    private void changed(List<ClusterEvent> events) {
        events.forEach(reunions::changed);
        maps.changed(events, System.currentTimeMillis());
        doChores();
        members.changed(events);
        members.takeWelcome().ifPresent(welcome -> tell(BusKeys.WELCOME, Optional.of(welcome.write())));
    }

    private void tell(String key, Optional<String> value) {
        node.withState(access -> access.setReserved(key, value));
    }

    private void sweep() {
        node.withState(access -> {
            maps.sweep(System.currentTimeMillis());
            doChores();
            return null;
        });
    }

    // Later: nobody may write while the node tells of changes.
    private void doChores() {
        if (maps.hasChores()) {
            node.withState(access -> {
                maps.chores().forEach((key, value) -> doChore(access, key, value));
                return null;
            });
        }
    }

    private void doChore(ClusterAccess access, String key, Optional<String> value) {
        try {
            access.setReserved(key, value);
        } catch (RefusedWriteException tooLarge) {
            // It fitted its writer's datagrams but not ours, and stays readable while that one is listed.
            LOG.log(
                    Level.WARNING,
                    "cannot take over an entry of a shared map, which is lost when its writer is forgotten: "
                            + sizes(key, value.orElse("")));
        }
    }

    private String sizes(String key, String entry) {
        return "key and value take " + (key + entry).getBytes(StandardCharsets.UTF_8).length
                + " bytes, and with headers they have to fit one datagram of "
                + node.options().getMaxDatagramBytes() + " bytes (max-datagram)";
    }

    /** Waits until this member knows who is there and what they have; not at all if it has nobody to ask. */
    Future<Void> meet() {
        return node.options().otherSeedNodes().isEmpty()
                ? Future.succeededFuture()
                : Meeting.hold(vertx, node, members);
    }

    /** Reads on the context of the node. */
    <T extends @Nullable Object> Future<T> read(Function<SharedMaps, T> reader) {
        return node.withState(access -> reader.apply(maps));
    }

    /** Does something with the members of the bus on the context of the node. */
    <T extends @Nullable Object> Future<T> onContext(Supplier<T> task) {
        return node.withState(access -> task.get());
    }

    /** Tells the others that this member is on the bus; completes when they know. */
    Future<Void> announce() {
        return say(BusKeys.NODE, "{}");
    }

    /** Writes one of this member's reserved keys; completes when the others know it. */
    Future<Void> say(String key, String value) {
        return begin(
                access -> writes.of(access.setReserved(key, Optional.of(value)).version()));
    }

    /** Adds or removes a consumer; completes when the others know. */
    Future<Void> register(String address, RegistrationInfo consumer, boolean added) {
        return begin(access -> {
            if (consumer.localOnly()) {
                members.localOnly(address, consumer.seq(), added);
                return Future.succeededFuture();
            }
            consumers.change(address, consumer.seq(), added);
            WriteResult written = access.setReserved(BusKeys.CONSUMERS + address, consumers.value(address));
            return (added ? registrations : writes).of(written.version());
        });
    }

    /**
     * Writes an entry of a shared map.
     *
     * @param change from what holds, null for nothing, to what shall hold
     * @return what held before, when the others know of the change
     */
    Future<@Nullable SharedEntry> write(String key, Function<@Nullable SharedEntry, SharedEntry> change) {
        return begin(access -> {
            SharedEntry former = maps.latest(key);
            String entry = change.apply(former).write();
            try {
                return writes.of(access.setReserved(key, Optional.of(entry)).version())
                        .map(former);
            } catch (RefusedWriteException tooLarge) {
                // Its message quotes the key, and that of a web session is a secret.
                throw new IllegalArgumentException("the entry is too large for a shared map: " + sizes(key, entry));
            }
        });
    }

    /** Begins something on the context of the node; completes on that of the caller. */
    private <T extends @Nullable Object> Future<T> begin(Function<ClusterAccess, Future<T>> task) {
        return node.withState(task).compose(begun -> begun);
    }

    // Vert.x removes a consumer first and tells us then, so what is on its way is lost. This comes before all that.
    private Future<Void> drain() {
        return begin(access -> consumers.isEmpty() || members.present().size() < 2
                ? Future.<Void>succeededFuture()
                : say(BusKeys.CLOSING, "").compose(known -> vertx.timer(DRAIN_MILLIS)));
    }

    /** Leaves gracefully, stops the node when the others know, and then ends its event loop. */
    Future<Void> leave() {
        sweeper.cancel();
        return node.close().eventually(loop::close);
    }
}
