/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.common.internal.status.BackupDownload;
import io.gossip.common.internal.status.Durability;
import io.gossip.common.internal.status.StorageAdmin;
import io.gossip.common.internal.status.StorageProblems;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Reaches the storage of the local member's consistent data. Futures complete on the caller's context. */
public final class StorageAccess {
    private final Vertx vertx;
    private final GossipAddresses addresses;

    public StorageAccess(Vertx vertx, String addressPrefix) {
        this.vertx = vertx;
        this.addresses = new GossipAddresses(addressPrefix);
    }

    /** {@return the fields that durability adds to the status of the group} */
    JsonObject fields() {
        return storage()
                .map(StorageAdmin::latest)
                .map(facts -> JsonObject.of("durable", facts.isDurable())
                        .put("memory_voters", new JsonArray(facts.memoryVoters()))
                        .put("awaited_voters", new JsonArray(facts.awaitedVoters()))
                        .put("storage", facts.directory() == null ? null : json(facts)))
                .orElseGet(JsonObject::new);
    }

    private static JsonObject json(Durability facts) {
        Durability.Log log = facts.log();
        return JsonObject.of("directory", facts.directory())
                .put("flush_ms", facts.flushMicros() / 1e3)
                .put("log", log == null ? null : json(log))
                .put(
                        "problems",
                        new JsonArray(StorageProblems.of(facts).stream()
                                .map(Problem::message)
                                .toList()));
    }

    private static JsonObject json(Durability.Log log) {
        return JsonObject.of("state", log.use().name().toLowerCase(Locale.ROOT))
                .put("group", log.group())
                .put("term", log.term())
                .put("index", log.index())
                .put("bytes", log.bytes());
    }

    <T> Future<T> call(Function<StorageAdmin, Future<T>> operation) {
        Future<T> result = storage()
                .map(operation)
                .orElseGet(
                        () -> Future.failedFuture(
                                new HttpProblemException(
                                        422,
                                        "this member does not use consistent data; send the request to a voter that has consistent-data-dir set")));
        return Future.fromCompletionStage(result.toCompletionStage(), vertx.getOrCreateContext())
                .recover(failure -> Future.failedFuture(problem(failure)));
    }

    private static Throwable problem(Throwable failure) {
        String detail = String.valueOf(failure.getMessage());
        if (failure instanceof BackupDownload.RefusedException) {
            return failure; // its resource chooses the status
        } else if (failure instanceof IllegalArgumentException) {
            return new HttpProblemException(400, detail);
        }
        return failure instanceof IllegalStateException ? new HttpProblemException(422, detail) : failure;
    }

    private Optional<StorageAdmin> storage() {
        return VertxLocalMemberRegistry.node(vertx, addresses).flatMap(StorageAdmin::of);
    }
}
