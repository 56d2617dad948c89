/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.core.engine.Effect;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Shows a member at work: a line of the log for each change of another member (info), for the keys that changed, by name
 * and never by value (debug), and for each datagram that is sent (trace). Confined.
 *
 * <p>Each line begins with the node id of the member that tells, for several may share a process. Members that have never
 * been live here are told of at debug only: strangers can invent them without end.
 */
public final class ClusterLog {
    /** Further changes are only counted, unless debug asks for all: of strangers, some may even come to be live. */
    private static final int CHANGES_A_MINUTE = 30;

    private static final int KEYS_A_LINE = 20;

    private final Logger logger;
    private final NodeIdentity self;
    private final LongSupplier nanoTime;
    private final Set<NodeIdentity> neverLive = new HashSet<>();
    private long minuteBeganNanos;
    private int changesThisMinute;

    public ClusterLog(Logger logger, NodeIdentity self, LongSupplier nanoTime) {
        this.logger = logger;
        this.self = self;
        this.nanoTime = nanoTime;
        this.minuteBeganNanos = nanoTime.getAsLong();
    }

    public void started(String clusterId) {
        write(Level.DEBUG, "started as " + self + " in cluster '" + clusterId + "'");
    }

    public void stopped() {
        write(Level.DEBUG, "stopped");
    }

    /** Tells what one step of the engine came to. */
    public void stepped(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Changed changed) {
                changed(changed.event());
            } else if (effect instanceof Effect.Send send && logger.isLoggable(Level.TRACE)) {
                String purpose = send.purpose().name().toLowerCase(Locale.ROOT);
                write(
                        Level.TRACE,
                        send.type() + " (" + purpose + ") to " + send.target() + ", " + send.datagram().length
                                + " bytes");
            }
        }
    }

    private void changed(ClusterEvent event) {
        NodeIdentity member = event.identity();
        if (event instanceof ClusterEvent.MemberJoined) {
            neverLive.add(member);
            tell(member, "is heard of");
        } else if (event instanceof ClusterEvent.MemberAlive) {
            tell(member, neverLive.remove(member) ? "joined, is alive" : "is alive again");
        } else if (event instanceof ClusterEvent.MemberDead dead) {
            tell(
                    member,
                    "is dead"
                            + (dead.phi().isEmpty()
                                    ? ""
                                    : ", phi " + rounded(dead.phi().getAsDouble())));
        } else if (event instanceof ClusterEvent.MemberLeft) {
            tell(member, "left");
        } else if (event instanceof ClusterEvent.MemberRemoved) {
            tell(member, "removed");
            neverLive.remove(member);
        } else if (event instanceof ClusterEvent.KeysChanged keys) {
            if (keys.reset()) {
                boolean isEvicted = keys.maxVersion() == 0 && keys.lastGcVersion() == 0;
                tell(
                        member,
                        isEvicted ? "has its keys evicted at the state limit" : "reset, its keys are taken over anew");
            }
            if (logger.isLoggable(Level.DEBUG)) {
                tellKeys(
                        member,
                        keys.changes().stream()
                                .filter(change -> !ReservedKeys.isSecret(change.key()))
                                .toList());
            }
        } else {
            throw new AssertionError("unhandled event: " + event);
        }
    }

    private void tell(NodeIdentity member, String what) {
        if (neverLive.contains(member)) {
            write(Level.DEBUG, member, what);
        } else if (isWithinLimit() || logger.isLoggable(Level.DEBUG)) {
            write(Level.INFO, member, what);
        }
    }

    private boolean isWithinLimit() {
        long now = nanoTime.getAsLong();
        if (now - minuteBeganNanos >= TimeUnit.MINUTES.toNanos(1)) {
            minuteBeganNanos = now;
            changesThisMinute = 0;
        }
        changesThisMinute++;
        if (changesThisMinute == CHANGES_A_MINUTE) {
            write(Level.INFO, "further changes of members in this minute are told at level debug only");
        }
        return changesThisMinute < CHANGES_A_MINUTE;
    }

    private void tellKeys(NodeIdentity member, List<KeyChange> changes) {
        if (!changes.isEmpty()) {
            String named = changes.stream()
                    .limit(KEYS_A_LINE)
                    .map(change -> verb(change.kind()) + " '" + change.key() + "'")
                    .collect(Collectors.joining(", "));
            String count = changes.size() > KEYS_A_LINE ? changes.size() + " keys, among them: " : "";
            write(Level.DEBUG, (member.equals(self) ? "" : member + " ") + count + named);
        }
    }

    private static String rounded(double phi) {
        return String.format(Locale.ROOT, "%.1f", phi);
    }

    private static String verb(KeyChange.Kind kind) {
        return switch (kind) {
            case SET -> "set";
            case DELETE_AFTER_TTL -> "set for a time";
            case DELETED -> "deleted";
            case EXPIRED -> "collected";
        };
    }

    private void write(Level level, NodeIdentity member, String what) {
        if (logger.isLoggable(level)) {
            write(level, member + " " + what);
        }
    }

    private void write(Level level, String text) {
        if (logger.isLoggable(level)) {
            logger.log(level, ErrorText.oneLine(self.nodeId() + ": " + text));
        }
    }

    /** Why a datagram was not read, in one line. */
    public static String text(Effect.Refused refused) {
        return "refused a datagram of " + refused.bytes() + " bytes from " + refused.source() + ": "
                + refused.malformed().reason() + " (" + refused.malformed().error() + " at byte "
                + refused.malformed().offset() + ")";
    }
}
