/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.common.internal.keys.RaftGroupKey;
import io.gossip.consistent.internal.group.Environment;
import io.gossip.consistent.internal.group.GroupMember;
import io.gossip.consistent.internal.group.GroupSettings;
import io.gossip.consistent.internal.group.GroupView;
import io.gossip.consistent.internal.group.MemberInfo;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.peer.PeerChannel;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A gossip node as a member of a group needs it: gossip says who is there, and messages go over TCP. Confined to its context. */
final class NodeEnvironment implements Environment {
    private static final Logger LOG = Loggers.of(ConsistentData.class);

    private final GossipNode node;
    private final ContextInternal context;
    private final Neighbours neighbours;
    private final GroupMember member;
    private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());
    private final TroubleLog troubles = new TroubleLog(System.nanoTime());
    private final @Nullable LoneFounder founder;
    private final SilentSeeds seeds;
    private final boolean requiresSignatures;
    private @Nullable PeerChannel mail;
    private boolean isLeaving;

    private NodeEnvironment(GossipNode node, GroupSettings settings, ContextInternal context) {
        this.node = node;
        this.context = context;
        this.requiresSignatures = !node.options().getTrustedSigners().isEmpty();
        this.neighbours = new Neighbours(node.self());
        this.founder = settings.expectedMembers() == 1 ? new LoneFounder(node, neighbours) : null;
        this.seeds = new SilentSeeds(node, context, neighbours);
        this.member = new GroupMember(node.self().toString(), settings, this);
    }

    /** Has a node take part; {@return its environment, when it does} */
    static Future<NodeEnvironment> join(GossipNode node, GroupSettings settings) {
        return node.withState(access ->
                        new NodeEnvironment(node, settings, Objects.requireNonNull(ContextInternal.current())))
                .compose(made -> NodeInternals.of(node)
                        .openChannel(made::received)
                        .compose(mail -> node.withState(access -> {
                            made.mail = mail;
                            return mail;
                        }))
                        .compose(mail -> node.observe(
                                first -> {
                                    made.neighbours.begin(first);
                                    made.look();
                                },
                                changes -> {
                                    if (made.neighbours.changed(changes)) {
                                        made.look();
                                    }
                                }))
                        .compose(observed -> node.withState(access -> {
                            announceCapability(access);
                            made.publish("");
                            made.checkSeeds();
                            made.member.start();
                            made.watch();
                            return made;
                        })));
    }

    /** Comes before the group key, so that nobody who sees that key takes this member for one that runs 0.2.0. */
    private static void announceCapability(ClusterAccess access) {
        String others = access.get(ReservedKeys.CAN).orElse("");
        String words = others.isEmpty() ? Neighbours.CAPABILITY : others + "," + Neighbours.CAPABILITY;
        access.setReserved(ReservedKeys.CAN, Optional.of(words));
    }

    ContextInternal context() {
        return context;
    }

    GroupMember member() {
        return member;
    }

    /** {@code rejected} is the number of operations that were rejected before they reached the member. */
    GroupStatus status(long rejected) {
        GroupView view = member.view();
        String leader = view.leader();
        return new GroupStatus(
                view.group(),
                leader == null ? null : neighbours.nodeId(leader),
                view.voters().stream().map(neighbours::nodeId).toList(),
                view.votes(),
                view.otherGroup() != null,
                view.refused() + rejected,
                view.trouble(),
                member.warnings());
    }

    boolean restart(boolean allowEmpty) {
        boolean hadData = member.restart(allowEmpty);
        LOG.log(
                Level.WARNING,
                "consistent data is restarted here by command, " + (hadData ? "with what this member knew" : "empty"));
        return hadData;
    }

    /** Afterwards nobody counts on this member as a voter, though its node may go on. */
    CompletableFuture<Void> leave() {
        isLeaving = true;
        return member.leave().thenRun(() -> {
            if (member.hasLeaveTimedOut()) {
                LOG.log(
                        Level.WARNING,
                        "The Raft group did not confirm in time that this member left. Its locks stay held until their"
                                + " leases end, and it may still count as a voter. Check 'gossip group status'");
            }
            node.withState(access -> access.setReserved(ReservedKeys.GROUP, Optional.empty()));
        });
    }

    private void watch() {
        setTimer(LoneFounder.STEP_MILLIS, () -> {
            if (!isLeaving && !node.termination().isComplete()) {
                GroupStatus status = status(0);
                troubles.look(status, nanoTime());
                if (founder != null) {
                    founder.step(status.isVoter());
                }
                if (status.group() == null) {
                    checkSeeds();
                }
                watch();
            }
        });
    }

    private void checkSeeds() {
        if (founder == null) {
            seeds.step();
        }
    }

    @Override
    public @Nullable String bootstrapObstacle() {
        if (founder != null) {
            return null; // the member that bootstraps alone has no seeds, and a shorter wait of its own
        }
        return neighbours.tellOfGroup() ? "gossip knows of a group whose members do not answer" : seeds.describe();
    }

    @Override
    public void warn(String message) {
        LOG.log(Level.WARNING, message);
    }

    @Override
    public void error(String message) {
        LOG.log(Level.ERROR, message);
    }

    @Override
    public MemberInfo describe(String name) {
        return neighbours.describe(name);
    }

    @Override
    public Map<String, String> silentMembers() {
        return neighbours.silent();
    }

    @Override
    public boolean awaitsGroup() {
        return founder != null && founder.listens();
    }

    private void look() {
        member.look(neighbours.live(), neighbours.gone());
    }

    void received(NodeIdentity sender, byte[] message) {
        String name = sender.toString();
        // A newcomer whose keys are not here yet could not be answered anyway, and asks again.
        boolean isBelieved = !requiresSignatures || neighbours.address(name) != null;
        boolean hasBegun = mail != null;
        if (hasBegun && isBelieved) {
            member.received(name, message);
        }
    }

    @Override
    public void send(String target, byte[] message) {
        PeerChannel open = mail;
        Neighbours.Address address = neighbours.address(target);
        if (open != null && address != null) {
            open.send(address.member(), address.port(), message);
        }
    }

    @Override
    public void publish(String text) {
        String value = new RaftGroupKey(Objects.requireNonNull(mail).port(), text).write();
        node.withState(access -> access.setReserved(ReservedKeys.GROUP, Optional.of(value)))
                .onFailure(failure -> {
                    if (failure instanceof RefusedWriteException) { // otherwise the node is closed
                        LOG.log(Level.WARNING, "Cannot announce this member's Raft role: " + failure.getMessage());
                    }
                });
    }

    @Override
    public TimerHandle setTimer(long delayMillis, Runnable task) {
        return VertxTimers.setTimer(context, delayMillis, task);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void failed(Throwable bug) {
        LOG.log(Level.ERROR, "consistent data failed here, please report this; going on", bug);
    }
}
