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

/** Tells one handler of the providers of one type: those it finds at the beginning, then whenever they are others. */
public final class ProviderWatcher {
    private final String type;
    private final Handler<? super List<ServiceProvider>> handler;
    private @Nullable List<ServiceProvider> told; // on the view's context only
    private volatile boolean open = true;

    private ProviderWatcher(String type, Handler<? super List<ServiceProvider>> handler) {
        this.type = type;
        this.handler = handler;
    }

    /** Tells a handler on the view's context, now and from now on. */
    public static Registration begin(ClusterView view, String type, Handler<? super List<ServiceProvider>> handler) {
        ProviderWatcher watch = new ProviderWatcher(type, handler);
        Registration registration = view.onChange(watch::look);
        view.await(picture -> true, Duration.ZERO).onSuccess(watch::look); // at once, on the view's context
        return () -> {
            watch.open = false;
            registration.close();
        };
    }

    private void look(ClusterPicture picture) {
        List<ServiceProvider> present = picture.providers(type);
        if (open && !present.equals(told)) {
            told = present;
            handler.handle(present);
        }
    }
}
