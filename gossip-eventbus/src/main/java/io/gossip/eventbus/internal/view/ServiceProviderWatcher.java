/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.Registration;
import io.gossip.eventbus.ServiceProvider;
import io.vertx.core.Handler;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes the providers of a service type to one handler, initially and whenever they change. */
public final class ServiceProviderWatcher {
    private final String type;
    private final Handler<? super List<ServiceProvider>> handler;
    private @Nullable List<ServiceProvider> lastReported; // confined to the view's context
    private volatile boolean open = true;

    private ServiceProviderWatcher(String type, Handler<? super List<ServiceProvider>> handler) {
        this.type = type;
        this.handler = handler;
    }

    /** Starts watching. The handler runs on the view's context. */
    public static Registration start(ClusterView view, String type, Handler<? super List<ServiceProvider>> handler) {
        ServiceProviderWatcher watch = new ServiceProviderWatcher(type, handler);
        Registration registration = view.onChange(watch::check);
        view.await(picture -> true, Duration.ZERO).onSuccess(watch::check); // the initial call, on the view's context
        return () -> {
            watch.open = false;
            registration.close();
        };
    }

    private void check(ClusterPicture picture) {
        List<ServiceProvider> current = picture.providers(type);
        if (open && !current.equals(lastReported)) {
            lastReported = current;
            handler.handle(current);
        }
    }
}
