/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.Registration;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.internal.index.Listing;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes the providers of a service type to one handler, initially and whenever they change. */
public final class ServiceProviderWatcher {
    private final String type;
    private final Selection selection;
    private final Handler<? super List<ServiceProvider>> handler;
    private @Nullable List<Listing> lastReported; // confined to the view's context
    private volatile boolean open = true;

    private ServiceProviderWatcher(String type, Selection selection, Handler<? super List<ServiceProvider>> handler) {
        this.type = type;
        this.selection = selection;
        this.handler = handler;
    }

    /** Starts watching. The handler runs on the view's context. */
    public static Registration start(
            ClusterView view, String type, Selection selection, Handler<? super List<ServiceProvider>> handler) {
        ServiceProviderWatcher watch = new ServiceProviderWatcher(type, selection, handler);
        Registration registration = watch.subscribe(view);
        // The initial call, on the view's context. The snapshot of the future may be outdated by then.
        view.await(picture -> true, Duration.ZERO).onSuccess(first -> watch.check(view.current()));
        return () -> {
            watch.open = false;
            registration.close();
        };
    }

    /** Starts watching on the {@link SharedView} of the caller's context. */
    public static Registration start(
            Vertx vertx,
            String addressPrefix,
            String type,
            Selection selection,
            Handler<? super List<ServiceProvider>> handler) {
        ServiceProviderWatcher watch = new ServiceProviderWatcher(type, selection, handler);
        Registration registration = SharedView.watch(vertx, addressPrefix, watch::subscribe, watch::check);
        return () -> {
            watch.open = false;
            registration.close();
        };
    }

    private Registration subscribe(ClusterView view) {
        return view instanceof DefaultClusterView ours ? ours.onService(type, this::check) : view.onChange(this::check);
    }

    private void check(ClusterPicture picture) {
        List<Listing> current = PictureInternals.index(picture).listings(type, selection).stream()
                .map(listing -> listing.withBusy(false)) // like a pause, it changes no provider
                .toList();
        if (open && !current.equals(lastReported)) {
            lastReported = current;
            handler.handle(current.stream().map(Listing::provider).toList());
        }
    }
}
