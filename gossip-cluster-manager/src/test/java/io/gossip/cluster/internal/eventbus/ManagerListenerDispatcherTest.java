/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.impl.clustered.DefaultNodeSelector;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ManagerListenerDispatcherTest {
    private final Vertx vertx = Vertx.vertx();
    private final ManagerListenerDispatcher dispatcher = new ManagerListenerDispatcher();

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @Test
    void wantsAnAddressThatTheBusDoesNotUseOnlyWhileAnUpdateIsQueued() {
        dispatcher.registrationListener(new DefaultNodeSelector());
        dispatcher.init(vertx);
        assertThat(dispatcher.wantsUpdatesFor("address")).isFalse();

        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        Promise<Void> blocking = Promise.promise();
        blocking.future().onComplete(done -> unblocked.join());
        dispatcher.afterUpdates(Future.succeededFuture(), blocking);
        dispatcher.registrationsUpdated(new RegistrationUpdateEvent("address", List.of()));
        boolean wantedWhileQueued = dispatcher.wantsUpdatesFor("address");
        unblocked.complete(null);
        dispatcher.afterUpdates(Future.succeededFuture(), Promise.promise()).await();
        dispatcher.release();

        assertThat(wantedWhileQueued).isTrue();
        assertThat(dispatcher.wantsUpdatesFor("address")).isFalse();
    }
}
