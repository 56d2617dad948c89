/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import io.gossip.eventbus.ServiceProvider;
import io.vertx.core.http.RequestOptions;

/** Which provider a request asks for. */
sealed interface Route {
    /** The client chooses. */
    record Any() implements Route {}

    /** The first owner of a key that takes a connection. */
    record Keyed(String key) implements Route {}

    /** One provider, and no other. */
    record Named(ServiceProvider provider) implements Route {}

    static Route of(RequestOptions options) {
        if (options.getServer() instanceof ServiceProvider provider) {
            return new Named(provider);
        }
        return options.getRoutingKey() == null ? new Any() : new Keyed(options.getRoutingKey());
    }

    /** Gives this route to the options of a redirect. Vert.x creates them without one. */
    default RequestOptions passTo(RequestOptions next) {
        return switch (this) {
            case Any() -> next;
            case Keyed(String key) -> next.setRoutingKey(key);
            case Named(ServiceProvider provider) -> next.setServer(provider);
        };
    }
}
