/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.common.internal.status.BackupDownload;
import io.gossip.common.internal.status.BackupDownload.RefusedException;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.routing.AcceptHeaderCheck;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code POST /api/v1/group/backup/download}, the only route that reveals consistent values. The member decides whether it
 * is enabled. It counts as a write, so that neither a token for reading, a link, a cache nor a page of another site gets a backup.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class BackupDownloadResource {
    private static final long STALL_MILLIS = 30_000; // documented in openapi.json
    private static final String STOPPING = "the web interface has stopped";

    private final Vertx vertx;
    private final StorageAccess storage;
    private @Nullable BackupSender latest;
    private boolean isClosed;

    public BackupDownloadResource(Vertx vertx, StorageAccess storage) {
        this.vertx = vertx;
        this.storage = storage;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.at("/api/v1/group/backup/download").write(HttpMethod.POST, this::download));
    }

    private void download(RoutingContext context) {
        AcceptHeaderCheck.require(context, BackupSender.MEDIA_TYPE);
        boolean allowStale = RequestParameters.of(context, "allow_stale").flag("allow_stale");
        storage.call(member -> member.download(allowStale))
                .onComplete(download -> send(context, download), failure -> refuse(context, failure));
    }

    private void send(RoutingContext context, BackupDownload download) {
        BackupSender sender = new BackupSender(vertx, context.response(), download, STALL_MILLIS);
        latest = sender;
        if (isClosed) {
            sender.abort(STOPPING);
        } else {
            sender.start();
        }
    }

    private static void refuse(RoutingContext context, Throwable failure) {
        if (!(failure instanceof RefusedException refusal)) {
            FailureResponder.send(context, failure);
            return;
        }
        int status = switch (refusal.reason()) {
            case DISABLED -> 403;
            case BUSY -> 409;
            case WRONG_MEMBER -> 421;
        };
        if (status == 421 && context.request().version() == HttpVersion.HTTP_1_1) {
            // A load balancer of connections then chooses a member again for the client's next attempt.
            context.response().putHeader("Connection", "close");
        }
        FailureResponder.send(context, new HttpProblemException(status, String.valueOf(refusal.getMessage())));
    }

    /** Breaks off a running download, whose timer ends with this context. */
    public void close() {
        isClosed = true;
        if (latest != null) {
            latest.abort(STOPPING);
        }
    }
}
