/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Completable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.impl.clustered.DefaultNodeSelector;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
    void aLookupWaitsOnlyForTheEarlierOnesOfItsAddress() {
        dispatcher.init(vertx);
        List<String> handled = new CopyOnWriteArrayList<>();
        Completable<String> handler = (found, failure) -> handled.add(found);
        Promise<String> slow = Promise.promise();

        dispatcher.afterEarlierLookups("address", slow.future(), Promise.promise(), handler);
        dispatcher.afterEarlierLookups("address", Future.succeededFuture("second"), Promise.promise(), handler);
        dispatcher.afterEarlierLookups("other", Future.succeededFuture("other"), Promise.promise(), handler);
        slow.complete("first");
        Promise<String> last = Promise.promise();
        dispatcher.afterEarlierLookups("address", Future.succeededFuture("last"), Promise.promise(), last);
        last.future().await();
        dispatcher.release();

        assertThat(handled).containsExactly("other", "first", "second");
    }

    @Test
    void aLookupWhoseWorkerPoolWasClosedDoesNotHoldUpTheNext() throws TimeoutException {
        dispatcher.init(vertx);
        CompletableFuture<Promise<String>> caller = new CompletableFuture<>();
        String deployment = vertx.deployVerticle(
                        context -> {
                            caller.complete(((ContextInternal) context).promise());
                            return Future.succeededFuture();
                        },
                        new DeploymentOptions()
                                .setThreadingModel(ThreadingModel.WORKER)
                                .setWorkerPoolName("own"))
                .await();
        Promise<String> slow = Promise.promise();
        Promise<String> first = Promise.promise();
        Promise<String> next = Promise.promise();
        dispatcher.afterEarlierLookups("address", slow.future(), caller.join(), first);
        dispatcher.afterEarlierLookups("address", Future.succeededFuture("next"), Promise.promise(), next);

        vertx.undeploy(deployment).await();
        slow.complete("first");

        assertThat(next.future().await(10, TimeUnit.SECONDS)).isEqualTo("next");
        assertThat(first.future().result()).isEqualTo("first");
        dispatcher.release();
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
