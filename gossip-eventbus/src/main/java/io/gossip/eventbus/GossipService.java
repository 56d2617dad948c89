/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.common.internal.status.ClusterManagerStatus;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.internal.service.GossipServiceClient;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.group.SingletonStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Calls the node behind a {@link GossipVerticle}: asks it, and writes its member's keys.
 *
 * <p>Every future fails with a {@link io.vertx.core.eventbus.ReplyException} whose failure code is that of HTTP: 400 bad
 * request (also: empty key), 403 reserved key, 404 no such member or key, 412 the {@linkplain #onlyIf condition} does not hold, 413 too large, 422 refused by profile or
 * state, 503 the node is not there, is closing, or does not answer, 507 the state limit is reached.
 *
 * <p><b>Threads:</b> may be called from any thread; futures complete on the caller's context.
 */
public interface GossipService {
    /** How long {@link #awaitKnown} waits at most. */
    Duration MOST_PATIENCE = Duration.ofSeconds(60);

    /**
     * A client of one verticle.
     *
     * @param vertx where the verticle is deployed
     * @param addressPrefix the verticle's prefix, {@value GossipAddresses#DEFAULT_PREFIX} unless configured otherwise
     * @return the client; nothing needs to be closed
     */
    static GossipService create(Vertx vertx, String addressPrefix) {
        return GossipServiceClient.create(vertx, new GossipAddresses(addressPrefix), WriteCondition.NONE);
    }

    /** {@return the whole picture with fresh heartbeats} */
    Future<ClusterPicture> snapshot();

    /** {@return all listed members without their keys} */
    Future<MemberList> members();

    /** {@return how the node fares, vitals included} */
    Future<NodeStatus> status();

    /** {@return who is on the clustered event bus and listens to what, if gossip is Vert.x's cluster manager; else nobody} */
    default Future<BusPicture> bus() {
        return Future.succeededFuture(new BusPicture(List.of(), new TreeMap<>()));
    }

    /**
     * Returns the problems of this member's cluster manager and the size of its maps. This method is for the modules of
     * gossip, and the type of its result is not API. Applications use {@code ClusterHealthCheck}, the meters or HTTP.
     *
     * @return the status, or empty if the node does not belong to a cluster manager
     */
    default Future<Optional<ClusterManagerStatus>> clusterManagerStatus() {
        return Future.succeededFuture(Optional.empty());
    }

    /** {@return the cluster singletons that live members have deployed, in the order of their names} */
    default Future<List<SingletonStatus>> singletons() {
        return Future.succeededFuture(List.of());
    }

    /** {@return how the group that keeps consistent data looks to this member; empty if it takes no part} */
    default Future<Optional<GroupStatus>> group() {
        return Future.succeededFuture(Optional.empty());
    }

    /**
     * Makes a new group of this member: see {@link io.gossip.transport.group.GroupPart#restart} for when, and what is lost.
     *
     * @param allowEmpty whether a member that has no data may do it
     * @return whether it had maps or counters to go on from; fails with 422 if it takes no part, or refuses
     */
    default Future<Boolean> restartGroup(boolean allowEmpty) {
        return Future.failedFuture(new ReplyException(
                ReplyFailure.RECIPIENT_FAILURE, 422, "this member takes no part in consistent data"));
    }

    /**
     * Reads a visible key of any listed member.
     *
     * @param nodeId the member; of several generations the live one, or the highest
     * @param key not empty
     * @return the entry; fails with 404 if member or key is unknown or the key is deleted
     */
    Future<KeyMutation> get(String nodeId, String key);

    /**
     * Reads one of this member's own visible keys.
     *
     * @param key not empty
     * @return the entry; fails with 404 if the key is absent or deleted
     */
    Future<KeyMutation> get(String key);

    /**
     * Reads the visible keys of a listed member, reserved ones left out.
     *
     * @param nodeId the member; of several generations the live one, or the highest
     * @param prefix what the keys begin with; may be empty
     * @return in UTF-8 order of the keys; fails with 404 if the member is unknown
     */
    Future<List<KeyMutation>> keys(String nodeId, String prefix);

    /**
     * Reads this member's own visible keys, reserved ones left out.
     *
     * @param prefix what the keys begin with; may be empty
     * @return in UTF-8 order of the keys
     */
    Future<List<KeyMutation>> keys(String prefix);

    /**
     * Sets one of this member's own keys.
     *
     * @param key not empty
     * @param value may be empty
     * @return what it did
     */
    Future<WriteReply> set(String key, String value);

    /**
     * Sets one of this member's own keys to be collected when the tombstone grace period is over.
     *
     * @param key not empty
     * @param value may be empty
     * @return what it did
     */
    Future<WriteReply> setWithTtl(String key, String value);

    /**
     * The same service, whose writes of keys and of the offered service happen only if a condition holds; otherwise they fail
     * with 412 and change nothing. To count without losing a count: {@code
     * service.onlyIf(WriteCondition.version(read.version())).set(read.key(), next)}, and from the start if that fails with 412.
     *
     * @param condition which version the written key must have; takes the place of an earlier one
     * @return a service that can be kept; this one writes as before
     */
    default GossipService onlyIf(WriteCondition condition) {
        throw new UnsupportedOperationException("this service knows no conditions");
    }

    /**
     * Deletes one of this member's own keys.
     *
     * @param key not empty
     * @return what it did; fails with 404 if there is no such key
     */
    Future<WriteReply> delete(String key);

    /**
     * Marks one of this member's own keys to be collected when the tombstone grace period is over.
     *
     * @param key not empty
     * @return what it did; fails with 404 if there is no such key
     */
    Future<WriteReply> deleteAfterTtl(String key);

    /**
     * Gives one of this member's own keys a new version without changing its value.
     *
     * @param key not empty
     * @return what it did; fails with 404 if there is no such key
     */
    Future<WriteReply> touch(String key);

    /**
     * Offers a service. Whether it is sharded is decided by its type, not by the argument.
     *
     * @param service what is offered from now on
     * @return what it did; fails with 400 for an unknown type, a bad host or a bad shard
     */
    default Future<WriteReply> setService(ServiceInfo service) {
        return setService(service.type(), service.shard(), service.host());
    }

    /**
     * Offers a service.
     *
     * @param type one of the node's {@link ServiceTypes}
     * @param shard 0 or above; 0 for a type that is not sharded
     * @param host {@code host:port}; null to keep that of the present service; without one, as {@link ServiceOffer#host()}
     * @return what it did; fails with 400 for an unknown type, a bad host or a bad shard
     */
    Future<WriteReply> setService(String type, long shard, @Nullable String host);

    /**
     * Waits until all live members know what this one has written up to a version, so that whoever is told of a write finds it
     * wherever they look: {@code service.set(key, value).compose(written -> service.awaitKnown(written.version(), patience))}.
     *
     * @param version of one of this member's own writes, unsigned
     * @param patience how long to wait at most, 1 ms to {@link #MOST_PATIENCE}
     * @return the live members that have not confirmed it by then; empty as soon as all have. Fails with 400 for a version that
     *     has not been written yet, or a patience out of bounds
     */
    default Future<Set<NodeIdentity>> awaitKnown(long version, Duration patience) {
        throw new UnsupportedOperationException("this service cannot tell who knows what");
    }

    /** {@return what it did to stop offering a service; {@code ABSENT} if none was offered} */
    Future<WriteReply> withdrawService();

    /**
     * Gossips with an address now.
     *
     * @param address {@code ip:port}; neither a wildcard nor port 0
     * @return completes when it was sent; fails with 400 for a bad address
     */
    Future<Void> gossip(String address);

    /**
     * Takes a dead or left member off the list now.
     *
     * @return completes when it is done; fails with 404 if it is unknown, 422 if it is live
     */
    Future<Void> remove(NodeIdentity member);

    /**
     * Tells the cluster where this member answers HTTP, in the reserved key {@code gossip:http}. The web interface does
     * this by itself; it is of use to who serves HTTP in another way.
     *
     * @param address host, port and whether to speak TLS, as others reach it; null to take it back
     * @return completes when it is stored; fails with 400 for an address that nobody can connect to
     */
    Future<Void> serveHttp(@Nullable HttpAddress address);

    /**
     * Tells the cluster how this member takes messages, in the reserved key {@code gossip:messages}. The messaging module
     * does this by itself; it is not for users.
     *
     * @param advertisement what that module of other members understands; null to take it back
     * @return completes when it is stored; fails with 413 if it is too large
     */
    Future<Void> serveMessages(@Nullable String advertisement);

    /**
     * Says goodbye and stops gossiping. The verticle stays deployed and answers 503 from then on.
     *
     * @return completes when the goodbye was sent
     */
    Future<Void> leave();
}
