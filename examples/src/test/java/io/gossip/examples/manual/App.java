/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One process of a {@link ManualCluster}. A restart creates another. */
public final class App {
    private final Simulation simulation;
    private final Member process;
    private final Console console;

    App(Simulation simulation, Member process, Console console) {
        this.simulation = simulation;
        this.process = process;
        this.console = console;
    }

    /** {@return the node id} */
    public String name() {
        return process.host().toString();
    }

    /** {@return the IP address of the host} */
    public String address() {
        return process.host().address();
    }

    public Vertx vertx() {
        return Objects.requireNonNull(process.vertx());
    }

    /** {@return the process, for faults} */
    public Member process() {
        return process;
    }

    /** {@return the lines that this process has written to {@code System.out}} */
    public List<String> printed() {
        return console.out(process.toString());
    }

    /** Serves a router at {@link ManualCluster#PORT}. */
    public Future<?> serve(Router router) {
        return vertx().createHttpServer().requestHandler(router).listen(ManualCluster.PORT);
    }

    /** Runs code on an event loop of this process, and waits for its result. */
    public <T extends @Nullable Object> T call(Function<Vertx, Future<T>> code) {
        return simulation.await(process.call(code));
    }

    /** Runs a block on an event loop of this process, and returns what the process prints until the cluster has settled. */
    public List<String> run(Consumer<Vertx> block) {
        int before = printed().size();
        call(vertx -> {
            block.accept(vertx);
            return Future.succeededFuture();
        });
        simulation.sleep(ManualCluster.SETTLING);
        return printed().stream().skip(before).toList();
    }
}
