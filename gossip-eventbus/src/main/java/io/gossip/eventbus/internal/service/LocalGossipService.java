/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import static io.gossip.eventbus.internal.service.ArgumentChecks.requireKey;
import static io.gossip.eventbus.internal.service.ArgumentChecks.target;
import static io.gossip.eventbus.internal.service.ArgumentChecks.text;

import io.gossip.common.internal.status.ClusterManagerMonitor;
import io.gossip.common.internal.status.ClusterManagerStatus;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.engine.WriteResult;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.VersionedValue;
import io.gossip.eventbus.BusPicture;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.KeyList;
import io.gossip.eventbus.MemberList;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.MemberSummary;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.WriteCondition;
import io.gossip.eventbus.WriteReply;
import io.gossip.eventbus.internal.inprocess.LocalMember;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.lifecycle.ReconfigurableMember;
import io.gossip.eventbus.internal.metrics.NodeMeters;
import io.gossip.eventbus.internal.snapshot.KeyTable;
import io.gossip.transport.GossipNode;
import io.gossip.transport.TransportHealth;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.group.SingletonStatus;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.singleton.SingletonKey;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a member answers. Each call is one function on the context of its node, between two steps, so what is answered is true at
 * one sequence, and calls happen in the order in which they are made.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class LocalGossipService implements GossipService {
    private static final Duration LEAST_PATIENCE = Duration.ofMillis(1);

    private final Vertx vertx;
    private final ReconfigurableMember running;
    private final GossipNode node;
    private final LocalMember local;
    private final WriteCondition condition;

    public LocalGossipService(Vertx vertx, ReconfigurableMember running, LocalMember local) {
        this(vertx, running, local, WriteCondition.NONE);
    }

    private LocalGossipService(Vertx vertx, ReconfigurableMember running, LocalMember local, WriteCondition condition) {
        this.vertx = vertx;
        this.running = running;
        this.node = running.node();
        this.local = local;
        this.condition = condition;
    }

    @Override
    public GossipService onlyIf(WriteCondition wanted) {
        return new LocalGossipService(vertx, running, local, wanted);
    }

    @Override
    public Future<ClusterPicture> snapshot() {
        return call(access -> latest().refreshed(access.snapshot()));
    }

    @Override
    public Future<MemberList> members() {
        return call(access -> {
            ClusterPicture picture = latest();
            List<MemberSummary> members =
                    picture.members().stream().map(MemberPicture::summary).toList();
            return new MemberList(picture.sequence(), picture.clusterId(), members);
        });
    }

    @Override
    public Future<NodeStatus> status() {
        return call(access -> {
            EngineStats stats = access.stats();
            return new NodeStatus(
                    latest().sequence(),
                    access.clusterId(),
                    access.self(),
                    access.protocolVersion(),
                    node.health(),
                    node.storeHealth(),
                    stats,
                    access.vitals(),
                    running.readiness(stats),
                    access.seedAddresses());
        });
    }

    @Override
    public Future<BusPicture> bus() {
        return call(ClusterAccess::snapshot)
                .compose(snapshot -> vertx.executeBlocking(() -> BusPicture.of(snapshot), false));
    }

    @Override
    public Future<Optional<ClusterManagerStatus>> clusterManagerStatus() {
        return call(access ->
                NodeInternals.of(node).extension(ClusterManagerMonitor.class).map(ClusterManagerMonitor::status));
    }

    @Override
    public Future<List<SingletonStatus>> singletons() {
        return call(access -> SingletonKey.statuses(SingletonKey.readAll(access)));
    }

    @Override
    public Future<Optional<GroupStatus>> group() {
        return call(access -> node.group()).compose(GroupCalls::status);
    }

    @Override
    public Future<Boolean> restartGroup(boolean allowEmpty) {
        return call(access -> node.group()).compose(part -> GroupCalls.restart(part, allowEmpty));
    }

    /** What the meters show, at this moment; also of a node that has left. */
    public NodeMeters.Sample sample(ClusterAccess access) {
        boolean ready = running.readiness(access.stats()).ready() && !local.hasLeft();
        return NodeMeters.Sample.of(access, latest().sequence(), ready);
    }

    @Override
    public Future<KeyMutation> get(String nodeId, String key) {
        return entry(nodeId, key).map(found -> found.keys().get(0));
    }

    @Override
    public Future<KeyMutation> get(String key) {
        return entry(null, key).map(found -> found.keys().get(0));
    }

    /** One visible key of a member; of this one without a node id. */
    Future<KeyList> entry(@Nullable String nodeId, String key) {
        return call(access -> {
            requireKey(key);
            MemberPicture member = member(nodeId);
            KeyMutation entry = member.entry(key)
                    .filter(found -> KeyTable.isVisible(found, true))
                    .orElseThrow(() -> ServiceErrors.notFound("no key '" + key + "' at " + member.identity()));
            return new KeyList(member.identity(), List.of(entry));
        });
    }

    @Override
    public Future<List<KeyMutation>> keys(String nodeId, String prefix) {
        return entries(nodeId, prefix, false).map(KeyList::keys);
    }

    @Override
    public Future<List<KeyMutation>> keys(String prefix) {
        return entries(null, prefix, false).map(KeyList::keys);
    }

    /** The visible keys of a member, with the reserved ones or without; of this member without a node id. */
    Future<KeyList> entries(@Nullable String nodeId, @Nullable String prefix, boolean reserved) {
        return call(access -> {
            MemberPicture member = member(nodeId);
            List<KeyMutation> visible = member.entries(prefix == null ? "" : prefix).stream()
                    .filter(entry -> KeyTable.isVisible(entry, reserved))
                    .toList();
            return new KeyList(member.identity(), visible);
        });
    }

    @Override
    public Future<WriteReply> set(String key, String value) {
        return write(key, value, access -> access.set(key, value));
    }

    @Override
    public Future<WriteReply> setWithTtl(String key, String value) {
        return write(key, value, access -> access.setWithTtl(key, value));
    }

    @Override
    public Future<WriteReply> delete(String key) {
        return change(key, access -> access.delete(key));
    }

    @Override
    public Future<WriteReply> deleteAfterTtl(String key) {
        return change(key, access -> access.deleteAfterTtl(key));
    }

    @Override
    public Future<WriteReply> touch(String key) {
        return change(key, access -> access.touch(key));
    }

    @Override
    public Future<WriteReply> setService(String type, long shard, @Nullable String host) {
        return call(access -> {
            ServiceInfo service = service(text("type", type), shard, host == null ? presentHost(access) : host);
            String value = service.toJson().encode();
            require(access, ServiceInfo.KEY, value);
            WriteResult written = access.set(ServiceInfo.KEY, value);
            if (host != null) {
                running.host().told(true);
            }
            return reply(written);
        });
    }

    @Override
    public Future<Set<NodeIdentity>> awaitKnown(long version, Duration patience) {
        if (patience.compareTo(LEAST_PATIENCE) < 0 || patience.compareTo(MOST_PATIENCE) > 0) {
            return refused(ServiceErrors.badRequest(
                    "the patience must be between 1 ms and " + MOST_PATIENCE.toSeconds() + " s, was " + patience));
        }
        return call(access -> {
                    long latest = member(null).maxVersion();
                    if (Long.compareUnsigned(version, latest) > 0) {
                        throw ServiceErrors.badRequest("version " + Long.toUnsignedString(version)
                                + " has not been written yet, the latest is " + Long.toUnsignedString(latest));
                    }
                    return version;
                })
                .compose(written -> node.awaitKnown(written, Set.of(), patience))
                .recover(LocalGossipService::refused);
    }

    @Override
    public Future<WriteReply> withdrawService() {
        return write(ServiceInfo.KEY, "", access -> {
            running.host().told(false);
            return access.delete(ServiceInfo.KEY);
        });
    }

    @Override
    public Future<Void> gossip(String address) {
        return call(access -> target(text("address", address)))
                .compose(node::gossip)
                .recover(LocalGossipService::refused);
    }

    @Override
    public Future<Void> remove(NodeIdentity member) {
        return call(access -> remove(access, member));
    }

    /** Removes the member that a name means. */
    Future<Void> removeNamed(@Nullable String nodeId) {
        return call(access -> remove(access, member(nodeId).identity()));
    }

    @Override
    public Future<Void> serveHttp(@Nullable HttpAddress address) {
        Optional<HttpAddress> told = Optional.ofNullable(address);
        return call(running.host().noted(told), access -> {
            told.ifPresent(http -> ArgumentChecks.httpAddress(http.toString()));
            access.setReserved(ReservedKeys.HTTP, told.map(HttpAddress::toString));
            running.host().servesHttp(access, told);
            return null;
        });
    }

    @Override
    public Future<Void> serveMessages(@Nullable String advertisement) {
        return call(access -> {
            access.setReserved(ReservedKeys.MESSAGES, Optional.ofNullable(advertisement));
            return null;
        });
    }

    /** From now on every call is refused, for what the node would answer or store, no one else hears. */
    @Override
    public Future<Void> leave() {
        if (local.hasLeft()) {
            return refused(gone());
        }
        if (!running.ownsNode()) {
            return refused(ServiceErrors.of(
                    422,
                    "whoever started the node ends it; one of a cluster manager leaves when its Vert.x is closed"));
        }
        local.leave();
        return node.close().recover(LocalGossipService::refused);
    }

    private <T extends @Nullable Object> Future<T> call(Function<ClusterAccess, T> function) {
        return call(Map.of(), function);
    }

    /** With what the next start is to know of it, see {@link GossipNode#configure}. */
    private <T extends @Nullable Object> Future<T> call(
            Map<String, @Nullable String> configured, Function<ClusterAccess, T> function) {
        if (local.hasLeft() || node.health().state() == TransportHealth.State.CLOSED) {
            return refused(gone());
        }
        if (local.shown().isEmpty()) {
            return refused(ServiceErrors.unavailable("the node is starting"));
        }
        return (configured.isEmpty() ? node.<T>withState(function) : node.<T>configure(configured, function))
                .recover(LocalGossipService::refused);
    }

    private static Throwable gone() {
        return ServiceErrors.unavailable("the node has left the cluster");
    }

    private static <T extends @Nullable Object> Future<T> refused(Throwable failure) {
        return Future.failedFuture(ServiceErrors.of(failure));
    }

    /** The picture that everybody reads; as true as the state, between two steps. */
    private ClusterPicture latest() {
        return local.shown().map(SnapshotUpdate::picture).orElseThrow();
    }

    /** The member that a name means; this one without a name. */
    private MemberPicture member(@Nullable String nodeId) {
        ClusterPicture picture = latest();
        return (nodeId == null ? picture.member(picture.self()) : picture.member(nodeId))
                .orElseThrow(() -> ServiceErrors.notFound("no member '" + nodeId + "'"));
    }

    private Future<WriteReply> write(String key, String value, Function<ClusterAccess, WriteResult> write) {
        return call(access -> {
            requireKey(key);
            require(access, key, text("value", value));
            return reply(write.apply(access));
        });
    }

    private Future<WriteReply> change(String key, Function<ClusterAccess, WriteResult> change) {
        return call(access -> {
            requireKey(key);
            if (version(access, key) != 0) { // that there is nothing to change says more than the condition
                require(access, key, "");
            }
            WriteResult result = change.apply(access);
            if (result.outcome() == WriteResult.Outcome.ABSENT) {
                throw ServiceErrors.notFound("no key '" + key + "' to change");
            }
            return reply(result);
        });
    }

    private static WriteReply reply(WriteResult result) {
        return new WriteReply(result.version(), result.outcome());
    }

    /** Checks the condition. An invalid write fails as it would without one (RFC 9110 §13.2.1). */
    private void require(ClusterAccess access, String key, String value) {
        long generation = access.self().generation();
        long version = version(access, key);
        if (!condition.holds(generation, version)) {
            access.validate(key, value);
            String present = version == 0
                    ? "there is no key '" + key + "'"
                    : "key '" + key + "' has version " + Long.toUnsignedString(version) + " of generation "
                            + Long.toUnsignedString(generation);
            throw ServiceErrors.of(412, present + ", which the condition of the write rules out");
        }
    }

    /** That of one of this node's own keys; 0 if it cannot be read. */
    private static long version(ClusterAccess access, String key) {
        return access.getVersioned(access.self(), key)
                .filter(value -> !value.isDeleted())
                .map(VersionedValue::version)
                .orElse(0L);
    }

    private ServiceInfo service(String type, long shard, String host) {
        try {
            return running.types().service(type, shard, host);
        } catch (IllegalArgumentException invalid) {
            throw ServiceErrors.badRequest(ServiceErrors.messageOf(invalid));
        }
    }

    private String presentHost(ClusterAccess access) {
        return access.get(ServiceInfo.KEY)
                .flatMap(ServiceInfo::parse)
                .map(ServiceInfo::host)
                .orElseGet(running.host()::usual);
    }

    private static @Nullable Void remove(ClusterAccess access, NodeIdentity member) {
        if (access.node(member).isEmpty()) {
            throw ServiceErrors.notFound("no member " + member);
        }
        if (!access.remove(member)) {
            throw ServiceErrors.of(422, "only dead or left members can be removed, " + member + " is live");
        }
        return null;
    }
}
