/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.Input;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.Pause;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.event.NodeEvents;
import io.gossip.transport.internal.liveness.ProbeTimes;
import io.gossip.transport.internal.liveness.Prober;
import io.gossip.transport.internal.liveness.TcpConnectionCrashDetector;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.peer.PeerPortConnectionManager;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Connects the prober and the life line of a node to its engine. Confined to the node's context. */
public final class Liveness {
    private final Environment environment;
    private final EngineDriver driver;
    private final Gossiper engine;
    private final MemberTable members;
    private final Supplier<GossipNodeOptions> options;
    private final Logger logger;
    private final Prober prober;
    private final @Nullable TcpConnectionCrashDetector lifeLine;
    private ProbeTimes probeTimes;

    Liveness(
            NodeEventLoopContext context,
            EngineDriver driver,
            @Nullable PeerPortConnectionManager peerPort,
            Supplier<GossipNodeOptions> options,
            RandomGenerator jitter,
            Logger logger) {
        this.environment = Environment.of(context.vertx());
        this.driver = driver;
        this.engine = driver.engine();
        this.members = driver.members();
        this.options = options;
        this.logger = logger;
        this.probeTimes = probeTimes(options.get(), environment);
        Actions actions = new Actions();
        this.prober = new Prober(members, peerPort, context, environment::nanoTime, actions);
        this.lifeLine = peerPort == null || !options.get().isLifeLine()
                ? null
                : new TcpConnectionCrashDetector(
                        members, peerPort, context, environment::nanoTime, jitter, prober, actions);
    }

    private static ProbeTimes probeTimes(GossipNodeOptions options, Environment environment) {
        return new ProbeTimes(
                options.getGossipIntervalMillis(),
                NodeOptionTable.silenceTimeoutMillis(NodeSettings.of(options).values()),
                options.getPauseTimeout().toMillis(),
                environment.refusalDelayMillis());
    }

    public Prober prober() {
        return prober;
    }

    void begin() {
        if (lifeLine != null) {
            lifeLine.begin();
        }
    }

    void tableChanged(List<MemberEvent> events) {
        if (lifeLine != null) {
            lifeLine.changed(events);
        }
    }

    /** Checks the members at an address from which another cluster has responded. */
    void mayBeReplaced(GossipAddress address) {
        if (lifeLine != null) {
            members.at(address).toList().forEach(member -> lifeLine.mayBeReplaced(member.identity()));
        }
    }

    void reconfigured() {
        probeTimes = probeTimes(options.get(), environment);
    }

    void stop(boolean hasLeft) {
        prober.stop();
        if (lifeLine != null) {
            lifeLine.stop(hasLeft);
        }
    }

    /** Carries out the requests of the prober and the life line. */
    private final class Actions implements Prober.Node {
        @Override
        public void sendSyn(GossipAddress member) {
            driver.contact(member, null);
        }

        @Override
        public void gone(NodeIdentity member) {
            driver.handle(new Input.ProcessGone(member));
        }

        @Override
        public void write(String key, String value) {
            driver.announce(key, value);
        }

        @Override
        public void unreachable(NodeIdentity member) {
            driver.perform(engine.unreachable(member, environment.nanoTime()));
        }

        @Override
        public long silenceMillis(NodeIdentity member) {
            return TimeUnit.NANOSECONDS.toMillis(engine.silenceNanos(member, environment.nanoTime()));
        }

        @Override
        public long heartbeat(NodeIdentity member) {
            return engine.heartbeat(member);
        }

        @Override
        public double suspicion(NodeIdentity member) {
            return engine.phi(member, environment.nanoTime()) / options.get().getPhiThreshold();
        }

        @Override
        public void excuse(NodeIdentity member, long silenceMillis) {
            engine.excuse(member, TimeUnit.MILLISECONDS.toNanos(silenceMillis));
        }

        @Override
        public void setPause(NodeIdentity member, Pause pause) {
            List<MemberEvent> events = members.setPause(member, pause, environment.nanoTime());
            if (!events.isEmpty()) {
                String change = switch (pause) {
                    case NONE -> " is no longer paused";
                    case SHORT -> " is paused: it is silent, but its machine accepts connections";
                    case LONG -> " is still paused, so its keys move, and writes no longer wait for it";
                };
                logger.log(Level.INFO, "Member " + ErrorTextSanitizer.oneLine(member.toString()) + change);
                driver.tableChanged(events);
                driver.listeners().pauses.publish(NodeEvents.Signal.RAISED);
            }
        }

        @Override
        public ProbeTimes times() {
            return probeTimes;
        }
    }
}
