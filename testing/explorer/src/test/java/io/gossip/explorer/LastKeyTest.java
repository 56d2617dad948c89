/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.registry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MemberPicture;
import io.gossip.explorer.OfferCluster.Kind;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Timeline;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which a member and the verticles of its application stop, as seen by another member. */
@Tag("slow")
class LastKeyTest {
    @ParameterizedTest
    @CsvSource({
        "VERTICLE,EVENT_LOOP,true",
        "VERTICLE,WORKER,true",
        "VERTICLE,EVENT_LOOP,false",
        "MANAGER,EVENT_LOOP,true",
        "MANAGER,WORKER,false"
    })
    void aKeyThatAVerticleSetsInItsStopReachesTheOthers(Kind kind, ThreadingModel threads, boolean hasMain) {
        run(kind, app -> {
            Deployable worker = context -> context.owner()
                    .deployVerticle(
                            () -> onStop(vertx -> retire(vertx, "gossip", 1_000)),
                            new DeploymentOptions().setThreadingModel(threads).setInstances(2));
            if (hasMain) {
                app.deploy(parentOf(app.member(), worker));
            } else {
                app.deploy(app.member());
                app.deploy(worker);
            }

            assertThat(app.close()).isBetween(1_000L, 2_000L);

            app.assertRetired("host1");
            assertThat(app.log(Level.WARNING)).isEmpty();
            assertThat(app.cluster.log()).doesNotContain("delays its stop");
        });
    }

    @Test
    void offersAreWithdrawnBeforeTheWaitWhichIsLoggedAndAllowsAConfirmedWrite() {
        run(Kind.VERTICLE, app -> {
            Promise<Void> flushed = Promise.promise();
            Promise<Object> unconfirmed = Promise.promise();
            Deployable flusher = onStop(vertx -> flushed.future()
                    .compose(done -> service(vertx).set("status", "retired"))
                    .compose(write -> service(vertx).awaitKnown(write.version(), Duration.ofSeconds(1)))
                    .onComplete(unconfirmed));
            app.deploy(parentOf(
                    app.member(), flusher, context -> registry(app.process).offer("orders", 8080)));
            assertThat(registry(app.observer).providers("orders")).hasSize(1);

            app.process.stop();
            app.cluster.sleep(4_000);

            assertThat(registry(app.observer).providers("orders")).isEmpty();
            assertThat(app.seen("host1").isLive()).isTrue();
            assertThat(app.log(Level.INFO)).anyMatch(line -> line.endsWith("have stopped: " + OnStop.class.getName()));
            app.cluster.call(app.process, vertx -> Future.succeededFuture(flushed.tryComplete()));
            assertThat(app.close()).isLessThan(1_000);
            assertThat(unconfirmed.future().result()).isEqualTo(Set.of());
            app.assertRetired("host1");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"VERTICLE", "MANAGER"})
    void aRegisteredServiceIsNotListedDuringALongWait(Kind kind) {
        run(kind, app -> {
            app.deploy(parentOf(
                    app.member(),
                    onStop(vertx -> vertx.timer(8_000)),
                    context -> registry(app.process).register("storage", 0, "10.0.0.9:8080")));
            assertThat(registry(app.observer).providers("storage")).hasSize(1);

            app.process.stop();
            app.cluster.sleep(2_000);

            assertThat(app.seen("host1").isLive()).isTrue();
            assertThat(registry(app.observer).providers("storage")).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoMembersWaitNeitherForEachOtherNorForAnAncestorOfEither(boolean shareParent) {
        run(Kind.VERTICLE, app -> {
            GossipOptions options = app.cluster.options(app.process.host()).setAddressPrefix("second");
            options.getNode()
                    .setNodeId("second")
                    .setListenAddress(app.process.host().address() + ":7999");
            Deployable first = parentOf(parentOf(app.member()), onStop(vertx -> retire(vertx, "second", 500)));
            Deployable second = parentOf(new GossipVerticle(options), onStop(vertx -> retire(vertx, "gossip", 1_000)));
            (shareParent ? List.of(parentOf(first, second)) : List.of(first, second)).forEach(app::deploy);

            assertThat(app.close()).isBetween(1_000L, 2_000L);

            app.assertRetired("host1");
            app.assertRetired("second");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"VERTICLE", "MANAGER"})
    void theMemberWaitsTenSecondsForAStopThatHangsAndALaterWriteLearnsWhy(Kind kind) {
        run(kind, app -> {
            Promise<Object> late = Promise.promise();
            app.deploy(parentOf(
                    app.member(),
                    onStop(vertx -> retire(vertx, "gossip", 12_000).onComplete(late))));

            app.process.stop();
            app.cluster.sleep(9_900);
            assertThat(app.seen("host1").isLive()).isTrue();
            assertThat(app.log(Level.WARNING)).isEmpty();
            app.cluster.sleep(600);

            assertThat(app.log(Level.WARNING)).singleElement().asString().endsWith(OnStop.class.getName());
            // The node of a cluster manager leaves only when all verticles have stopped.
            assertThat(app.seen("host1").state())
                    .isEqualTo(kind == Kind.VERTICLE ? MemberState.LEFT : MemberState.LIVE);
            app.close();
            assertTooLate(late.future());
        });
    }

    @Test
    void theParentOfTheMemberStopsAfterItAndLearnsWhyItCannotWrite() {
        run(Kind.VERTICLE, app -> {
            Promise<Object> late = Promise.promise();
            app.deploy(new OnStop(vertx -> retire(vertx, "gossip", 1).onComplete(late)) {
                @Override
                public Future<?> start() {
                    return vertx.deployVerticle(app.member());
                }
            });

            assertThat(app.close()).isLessThan(500);

            assertTooLate(late.future());
        });
    }

    /** Vert.x gives up the main verticle at the first failure. The parent of a failed verticle never stops, so it is awaited in vain. */
    @ParameterizedTest
    @CsvSource({"VERTICLE,false,2000", "MANAGER,false,2000", "VERTICLE,true,11000"})
    void aStopThatFailsPreventsNeitherTheLastKeyOfAnotherVerticleNorTheLeave(Kind kind, boolean isNested, long millis) {
        run(kind, app -> {
            Deployable failing = onStop(vertx -> vertx.timer(100).compose(due -> Future.failedFuture("no flush")));
            app.deploy(parentOf(
                    app.member(),
                    isNested ? parentOf(failing) : failing,
                    onStop(vertx -> retire(vertx, "gossip", 1_000))));

            assertThat(app.close()).isLessThan(millis);

            app.assertRetired("host1");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUndeploymentWaitsForNoOtherVerticleAndLeavesNoDeploymentBehind(boolean isOfParent) {
        run(Kind.VERTICLE, app -> {
            GossipVerticle member = app.member();
            String main = app.deploy(parentOf(member));
            String other = app.deploy(onStop(vertx -> Future.succeededFuture()));

            Future<Void> undeployed =
                    app.process.call(vertx -> vertx.undeploy(isOfParent ? main : member.deploymentID()));

            assertThat(app.cluster.millisUntil(undeployed)).isLessThan(100);
            assertThat(app.seen("host1").state()).isEqualTo(MemberState.LEFT);
            assertThat(Objects.requireNonNull(app.process.vertx()).deploymentIDs())
                    .containsExactlyInAnyOrderElementsOf(isOfParent ? List.of(other) : List.of(main, other));
            assertThat(app.cluster.failure(app.process, vertx -> service(vertx).set("status", "retired")))
                    .hasMessageContaining("deploy a GossipVerticle");
        });
    }

    @Test
    void aSubclassWhoseStartFailsLeavesNoDeploymentBehind() {
        run(Kind.VERTICLE, app -> {
            GossipVerticle member = new GossipVerticle(app.options) {
                @Override
                public Future<?> start() {
                    return super.start().compose(started -> Future.failedFuture("no database"));
                }
            };

            app.cluster.failure(app.process, vertx -> vertx.deployVerticle(parentOf(member)));

            assertThat(Objects.requireNonNull(app.process.vertx()).deploymentIDs())
                    .isEmpty();
        });
    }

    private static void assertTooLate(Future<?> write) {
        assertThat(write.cause())
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        failure -> assertThat(failure.failureCode()).isEqualTo(503))
                .hasMessageContaining("Vert.x is closing");
    }

    private static void run(Kind kind, Consumer<App> test) {
        OfferCluster.run(cluster -> test.accept(new App(cluster, kind)));
    }

    private static GossipService service(Vertx vertx) {
        return GossipService.create(vertx, "gossip");
    }

    private static Future<Object> retire(Vertx vertx, String prefix, long delayMillis) {
        return vertx.timer(delayMillis)
                .compose(due -> GossipService.create(vertx, prefix).set("status", "retired"))
                .mapEmpty();
    }

    private static Deployable parentOf(Deployable... children) {
        return context -> {
            Future<?> deployed = Future.succeededFuture();
            for (Deployable child : children) {
                deployed = deployed.compose(previous -> context.owner().deployVerticle(child));
            }
            return deployed;
        };
    }

    private static Deployable onStop(Function<Vertx, Future<?>> stop) {
        return new OnStop(stop);
    }

    private static class OnStop extends VerticleBase {
        private final Function<Vertx, Future<?>> stop;

        OnStop(Function<Vertx, Future<?>> stop) {
            this.stop = stop;
        }

        @Override
        public Future<?> stop() {
            return stop.apply(vertx);
        }
    }

    /** The process on host1, and the member that observes it. */
    private static final class App {
        final OfferCluster cluster;
        final Member observer;
        final Member process;
        final GossipOptions options;

        App(OfferCluster cluster, Kind kind) {
            this.cluster = cluster;
            observer = cluster.add(kind, node -> {});
            Host host = cluster.host();
            GossipOptions own = cluster.options(host);
            options = kind == Kind.VERTICLE ? own : new GossipOptions().setUseManagerNode(true);
            process = kind == Kind.VERTICLE ? host.startVertx() : host.start(own.getNode());
            cluster.simulation.await(process.ready());
        }

        GossipVerticle member() {
            return new GossipVerticle(options);
        }

        String deploy(Deployable verticle) {
            String id = cluster.deploy(process, verticle);
            cluster.sleep(3_000);
            return id;
        }

        /** {@return the virtual time until the process has ended} */
        long close() {
            return cluster.millisUntil(process.stop());
        }

        MemberPicture seen(String nodeId) {
            return cluster.call(observer, vertx -> service(vertx).snapshot())
                    .member(nodeId)
                    .orElseThrow();
        }

        void assertRetired(String nodeId) {
            assertThat(seen(nodeId).state()).isEqualTo(MemberState.LEFT);
            assertThat(seen(nodeId).value("status")).contains("retired");
        }

        List<String> log(Level level) {
            return cluster.simulation.timeline().entries().stream()
                    .filter(entry -> entry.level().equals(level))
                    .map(Timeline.Entry::text)
                    .toList();
        }
    }
}
