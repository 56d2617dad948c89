/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.common.internal.status.ClusterManagerMonitor;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.Readiness;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.eventbus.ServiceTypes;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.option.Option;
import io.gossip.transport.store.NotStoredException;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The options in force of a member that runs, and how they give way to others. Confined, except {@link #inForce}. */
public final class ReconfigurableMember {
    private static final System.Logger LOGGER = Loggers.of(ReconfigurableMember.class);

    private final GossipNode node;
    private final boolean ownsNode;
    private final ServiceTypes types;
    private final DefaultServiceAddress host;
    private final BiFunction<GossipOptions, GossipOptions, List<Option<?>>> differences;
    private final long startNanos = System.nanoTime();
    private volatile GossipOptions inForce; // never changed once it is here
    private Future<?> pending = Future.succeededFuture();

    /** {@code ownsNode} is false if somebody else has started the node. */
    public ReconfigurableMember(
            GossipNode node,
            boolean ownsNode,
            ServiceTypes types,
            DefaultServiceAddress host,
            GossipOptions options,
            BiFunction<GossipOptions, GossipOptions, List<Option<?>>> differences) {
        this.node = node;
        this.ownsNode = ownsNode;
        this.types = types;
        this.host = host;
        this.differences = differences;
        this.inForce = options;
    }

    public GossipNode node() {
        return node;
    }

    public boolean ownsNode() {
        return ownsNode;
    }

    public ServiceTypes types() {
        return types;
    }

    public DefaultServiceAddress host() {
        return host;
    }

    /** Whether the node may be relied on now. */
    public Readiness readiness(EngineStats stats) {
        Readiness ofNode = ReadinessCheck.of(node, inForce.getReadyTimeoutMillis(), startNanos)
                .judge(stats, node.health(), System.nanoTime());
        return NodeInternals.of(node)
                .extension(ClusterManagerMonitor.class)
                .map(monitor -> ReadinessCheck.combine(ofNode, monitor.status()))
                .orElse(ofNode);
    }

    public GossipOptions inForce() {
        return new GossipOptions(inForce).setNode(node.options());
    }

    /** What a change would do: of our own options, of those of the node, and which keys it would write. */
    private record Plan(Reconfiguration own, Reconfiguration ofNode, Map<String, String> keys) {
        Reconfiguration outcome() {
            return own.and(ofNode.under("node"));
        }
    }

    /** What a change would do; throws what would make it fail. From any thread. */
    public Reconfiguration preview(GossipOptions wanted) {
        return plan(ours(wanted)).outcome();
    }

    /** What is wanted, as far as it is for us to change. */
    private GossipOptions ours(GossipOptions wanted) {
        return ownsNode ? wanted : new GossipOptions(wanted).setNode(node.options());
    }

    private Plan plan(GossipOptions wanted) {
        ServiceTypes wantedTypes = ServiceTypes.KNOWN.with(wanted.getServiceTypes());
        ServiceOffer offer = wanted.getService();
        if (offer != null) {
            serviceKey(offer, wantedTypes);
        }
        Map<String, String> keys = changedKeys(wanted);
        return new Plan(outcome(wanted), node.preview(wanted.getNode(), keys), keys);
    }

    /**
     * One change after another: each starts from what the one before it left. Should the node not get back what it had when
     * the keys cannot be written, the log has that as an error and the failure has why among what it suppressed.
     */
    public Future<Reconfiguration> change(GossipOptions wanted) {
        Future<Reconfiguration> changed = pending.transform(before -> changeNow(ours(wanted)));
        pending = changed;
        return changed;
    }

    private Future<Reconfiguration> changeNow(GossipOptions wanted) {
        Plan plan = plan(wanted);
        Map<String, @Nullable String> writes = new LinkedHashMap<>(plan.keys());
        boolean service = plan.own().applied().contains("service");
        if (service && wanted.getService() == null) {
            writes.put(ServiceInfo.KEY, null);
        }
        GossipNodeOptions former = node.options();
        return node.reconfigure(wanted.getNode())
                .compose(ofNode -> Rollback.onFailure(
                                write(writes, wanted.getService()), () -> node.reconfigure(former), "the node")
                        .map(written -> {
                            GossipOptions now = new GossipOptions(inForce)
                                    .setNode(node.options())
                                    .setInitialKeyValues(wanted.getInitialKeyValues())
                                    .setReadyTimeoutMillis(wanted.getReadyTimeoutMillis());
                            inForce = service ? now.setService(wanted.getService()) : now;
                            return plan.own().and(ofNode.under("node"));
                        }));
    }

    /** Has a node that goes on no longer say what it says because of us. */
    public Future<Void> withdraw() {
        Set<String> keys = new LinkedHashSet<>(inForce.getInitialKeyValues().keySet());
        keys.add(ServiceInfo.KEY);
        return node.withState(access -> {
                    keys.forEach(access::delete);
                    access.setReserved(ReservedKeys.MESSAGES, Optional.empty());
                    return access.setReserved(ReservedKeys.HTTP, Optional.empty());
                })
                .<Void>mapEmpty()
                .otherwiseEmpty(); // it may have ended before
    }

    /** Writes all, or fails and has written none. What is written but not stored is in effect all the same. */
    private Future<Void> write(Map<String, @Nullable String> writes, @Nullable ServiceOffer offer) {
        Future<@Nullable Void> written = node.configure(writes, access -> {
            Map<String, String> values = new LinkedHashMap<>();
            writes.forEach((key, value) -> {
                if (value != null) {
                    values.put(key, value);
                }
            });
            node.preview(node.options(), values); // refuses before the first of them is written
            writes.forEach((key, value) -> write(access, key, value));
            if (writes.containsKey(ServiceInfo.KEY)) {
                host.configured(access, offer);
            }
            return null;
        });
        return written.recover(failure -> {
            if (failure instanceof NotStoredException) {
                LOGGER.log(System.Logger.Level.WARNING, "the keys of the new configuration: " + failure.getMessage());
                return Future.succeededFuture();
            }
            return Future.failedFuture(failure);
        });
    }

    private static void write(ClusterAccess access, String key, @Nullable String value) {
        if (value == null) {
            access.delete(key);
        } else {
            access.set(key, value);
        }
    }

    private Reconfiguration outcome(GossipOptions wanted) {
        List<String> applied = new ArrayList<>();
        List<String> needRestart = new ArrayList<>();
        for (Option<?> option : differences.apply(inForce, wanted)) {
            boolean live = option.isLive() && (!option.name().equals("service") || isKnown(wanted.getService()));
            (live ? applied : needRestart).add(option.name());
        }
        return new Reconfiguration(applied, needRestart);
    }

    /** A service of a type that is new as well has to wait for the restart, too. */
    private boolean isKnown(@Nullable ServiceOffer offer) {
        try {
            return offer == null || !serviceKey(offer, types).isEmpty();
        } catch (IllegalArgumentException unknownHere) {
            return false;
        }
    }

    /**
     * What is to be written. A key that is no longer configured stays as it is: whoever reads it may rely on it, and the
     * application may have written it since.
     */
    private Map<String, String> changedKeys(GossipOptions wanted) {
        Map<String, String> former = inForce.getInitialKeyValues();
        Map<String, String> changed = new LinkedHashMap<>();
        wanted.getInitialKeyValues().forEach((key, value) -> {
            if (!value.equals(former.get(key))) {
                changed.put(key, value);
            }
        });
        ServiceOffer offer = wanted.getService();
        if (offer != null && !offer.equals(inForce.getService()) && isKnown(offer)) {
            changed.put(ServiceInfo.KEY, serviceKey(offer, types));
        }
        return changed;
    }

    private String serviceKey(ServiceOffer offer, ServiceTypes known) {
        return serviceKey(offer, node.self().gossipAddress().toString(), known);
    }

    /** The value of the key by which a service is offered; throws if there can be no such service. */
    public static String serviceKey(ServiceOffer offer, String defaultHost, ServiceTypes known) {
        return known.service(offer.type(), offer.shard(), offer.host() == null ? defaultHost : offer.host())
                .toJson()
                .encode();
    }
}
