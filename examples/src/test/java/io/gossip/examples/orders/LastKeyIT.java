/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MemberPicture;
import io.gossip.examples.Program;
import io.gossip.testkit.Waiting;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.launcher.application.VertxApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.LogManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ends the application as a real process, whose verticles write keys in their {@code stop()}. */
@ExtendWith(VertxExtension.class)
class LastKeyIT {
    private static final List<ThreadingModel> MODELS =
            List.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER, ThreadingModel.VIRTUAL_THREAD);

    private ClusterView view;

    @BeforeEach
    void observe(Vertx vertx) {
        GossipOptions seed = new GossipOptions();
        seed.getNode()
                .setClusterId("last-key")
                .setListenAddress("127.0.0.1:0")
                .setPhiThreshold(1_000)
                .setSilenceTimeoutMillis(0L);
        Waiting.result(vertx.deployVerticle(new GossipVerticle(seed)));
        view = Waiting.result(ClusterView.follow(vertx, "gossip"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theKeysOfEveryKindOfVerticleArriveAfterSigterm(boolean isClustered) {
        List<String> command = new ArrayList<>(List.of(
                VertxApplication.class.getName(),
                Main.class.getName(),
                "--conf",
                JsonObject.of("host", "127.0.0.1", "port", -1).encode()));
        if (isClustered) {
            command.add("-cluster");
        }
        try (Program program = start(command)) {
            program.awaitLine(".*Succeeded in deploying verticle.*");
            Waiting.result(view.await(picture -> picture.providers("orders").size() == 1, Program.TIMEOUT));

            program.terminate();

            MemberPicture left = awaitLeave();
            assertThat(MODELS)
                    .allSatisfy(model -> assertThat(left.value(model.name())).contains("stopped"));
            program.awaitEnd();
        }
    }

    @Test
    void theMemberDoesNotWaitForAVerticleThatIsBlockedInExit() {
        try (Program program = start(List.of(Exiting.class.getName()))) {
            awaitLeave();
            program.awaitEnd();
            assertThat(program.lines()).isNotEmpty().noneMatch(line -> line.contains("have stopped"));
        }
    }

    private Program start(List<String> command) {
        List<String> arguments = new ArrayList<>(List.of(
                "-Djava.util.logging.manager=" + LastingLogs.class.getName(),
                "-Dgossip.cluster-id=last-key",
                "-Dgossip.node-id=ending",
                "-Dgossip.seed=" + view.current().self().gossipAddress()));
        arguments.addAll(command);
        return new Program(arguments.toArray(String[]::new));
    }

    private MemberPicture awaitLeave() {
        ClusterPicture picture = Waiting.result(view.await(
                next -> next.member("ending")
                        .filter(member -> member.state() == MemberState.LEFT)
                        .isPresent(),
                Program.TIMEOUT));
        return picture.member("ending").orElseThrow();
    }

    /** The JDK's manager discards what shutdown hooks log. */
    public static final class LastingLogs extends LogManager {
        @Override
        public void reset() {}
    }

    /** The manual's main verticle, with one more child for each threading model. */
    public static final class Main extends MainVerticle {
        @Override
        public Future<?> start() {
            return super.start()
                    .compose(started -> Future.all(MODELS.stream()
                            .map(model -> vertx.deployVerticle(
                                    new Flusher(), new DeploymentOptions().setThreadingModel(model)))
                            .toList()));
        }
    }

    private static final class Flusher extends AbstractVerticle {
        @Override
        public void stop(Promise<Void> stopped) {
            Future<?> written = vertx.timer(300)
                    .compose(flushed -> GossipService.create(vertx, "gossip")
                            .set(context.threadingModel().name(), "stopped"));
            if (context.threadingModel() == ThreadingModel.VIRTUAL_THREAD) {
                written.await();
            }
            written.<Void>mapEmpty().onComplete(stopped);
        }
    }

    /** Calls exit in a worker verticle beside the member. */
    static final class Exiting {
        public static void main(String[] arguments) {
            Vertx vertx = Vertx.vertx();
            ShutdownHook.install(vertx);
            Promise<Void> deployed = Promise.promise();
            AbstractVerticle worker = new AbstractVerticle() {
                @Override
                public void start() {
                    deployed.future().onSuccess(all -> context.runOnContext(now -> System.exit(0)));
                }
            };
            vertx.deployVerticle(main -> vertx.deployVerticle(new GossipVerticle())
                            .compose(id -> vertx.deployVerticle(
                                    worker, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))))
                    .compose(id -> ClusterView.follow(vertx, "gossip"))
                    .compose(own -> own.await(picture -> picture.liveMembers().size() == 2, Program.TIMEOUT))
                    .compose(joined -> GossipService.create(vertx, "gossip").set("status", "exiting"))
                    .compose(write -> GossipService.create(vertx, "gossip")
                            .awaitKnown(write.version(), GossipService.MAX_AWAIT_TIMEOUT))
                    .onSuccess(known -> deployed.complete());
        }
    }
}
