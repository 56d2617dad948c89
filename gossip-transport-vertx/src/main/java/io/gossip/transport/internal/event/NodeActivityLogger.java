/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.engine.Effect;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import io.gossip.core.wire.DecodeError;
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
 * Logs the activity of a node: membership changes at INFO, the names (never the values) of changed keys at DEBUG, and
 * each outgoing datagram at TRACE. Confined to the node's context.
 *
 * <p>Each line starts with the id of the reporting node, because several nodes may share a process. Members that have
 * never been live are logged only at DEBUG, because an unverified sender can invent any number of them.
 */
public final class NodeActivityLogger {
    /** Further changes are logged only if DEBUG is enabled, because even invented members can become live. */
    private static final int MAX_CHANGES_PER_MINUTE = 30;

    private static final int MAX_KEYS_PER_LINE = 20;

    private final Logger logger;
    private final NodeIdentity self;
    private final LongSupplier nanoTime;
    private final Set<NodeIdentity> neverLive = new HashSet<>();
    private long minuteStartNanos;
    private int changesThisMinute;

    public NodeActivityLogger(Logger logger, NodeIdentity self, LongSupplier nanoTime) {
        this.logger = logger;
        this.self = self;
        this.nanoTime = nanoTime;
        this.minuteStartNanos = nanoTime.getAsLong();
    }

    public void started(String clusterId) {
        write(Level.DEBUG, "started as " + self + " in cluster '" + clusterId + "'");
    }

    public void stopped() {
        write(Level.DEBUG, "stopped");
    }

    /** Logs the effects of one step of the engine. */
    public void logStep(List<Effect> effects) {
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
        switch (event) {
            case ClusterEvent.MemberJoined _ -> {
                neverLive.add(member);
                logChange(member, "was discovered");
            }
            case ClusterEvent.MemberAlive _ ->
                logChange(member, neverLive.remove(member) ? "joined, is alive" : "is alive again");
            case ClusterEvent.MemberDead dead ->
                logChange(
                        member,
                        "is dead"
                                + (dead.phi().isEmpty()
                                        ? ""
                                        : ", phi " + rounded(dead.phi().getAsDouble())));
            case ClusterEvent.MemberLeft _ -> logChange(member, "left");
            case ClusterEvent.MemberRemoved _ -> {
                logChange(member, "removed");
                neverLive.remove(member);
            }
            case ClusterEvent.KeysChanged keys -> {
                if (keys.reset()) {
                    boolean isEvicted = keys.maxVersion() == 0 && keys.lastGcVersion() == 0;
                    logChange(
                            member,
                            isEvicted
                                    ? "has its keys evicted at the state limit"
                                    : "was reset, its keys are fetched again");
                }
                if (logger.isLoggable(Level.DEBUG)) {
                    logKeys(
                            member,
                            keys.changes().stream()
                                    .filter(change -> !ReservedKeys.isSecret(change.key()))
                                    .toList());
                }
            }
        }
    }

    private void logChange(NodeIdentity member, String change) {
        if (neverLive.contains(member)) {
            write(Level.DEBUG, member, change);
        } else if (isWithinLimit() || logger.isLoggable(Level.DEBUG)) {
            write(Level.INFO, member, change);
        }
    }

    private boolean isWithinLimit() {
        long now = nanoTime.getAsLong();
        if (now - minuteStartNanos >= TimeUnit.MINUTES.toNanos(1)) {
            minuteStartNanos = now;
            changesThisMinute = 0;
        }
        changesThisMinute++;
        if (changesThisMinute == MAX_CHANGES_PER_MINUTE) {
            write(Level.INFO, "further changes of members in this minute are logged only at level debug");
        }
        return changesThisMinute < MAX_CHANGES_PER_MINUTE;
    }

    private void logKeys(NodeIdentity member, List<KeyChange> changes) {
        if (!changes.isEmpty()) {
            String named = changes.stream()
                    .limit(MAX_KEYS_PER_LINE)
                    .map(change -> verb(change.kind()) + " '" + change.key() + "'")
                    .collect(Collectors.joining(", "));
            String count = changes.size() > MAX_KEYS_PER_LINE ? changes.size() + " keys, among them: " : "";
            write(Level.DEBUG, (member.equals(self) ? "" : member + " ") + count + named);
        }
    }

    private static String rounded(double phi) {
        return String.format(Locale.ROOT, "%.1f", phi);
    }

    private static String verb(KeyChange.Kind kind) {
        return switch (kind) {
            case SET -> "set";
            case DELETE_AFTER_TTL -> "set with TTL";
            case DELETED -> "deleted";
            case EXPIRED -> "expired";
        };
    }

    private void write(Level level, NodeIdentity member, String change) {
        if (logger.isLoggable(level)) {
            write(level, member + " " + change);
        }
    }

    private void write(Level level, String text) {
        if (logger.isLoggable(level)) {
            logger.log(level, ErrorTextSanitizer.oneLine(self.nodeId() + ": " + text));
        }
    }

    /** Describes in one line why a datagram was rejected, and what to do. */
    public static String text(Effect.Refused refused) {
        return "rejected a datagram of " + refused.bytes() + " bytes from " + refused.source() + ": "
                + refused.malformed().reason() + " (" + refused.malformed().error() + " at byte "
                + refused.malformed().offset() + "). " + advice(refused);
    }

    private static String advice(Effect.Refused refused) {
        DecodeError error = refused.malformed().error();
        if (error == DecodeError.STREAM_TOO_LARGE) {
            return "If the sender is a member, raise max-stream-bytes here, or the heap from which its default is derived";
        }
        if (error == DecodeError.ZSTD_UNAVAILABLE) {
            return "Beside Rust members or members of 0.10.0, keep io.airlift:aircompressor among the dependencies,"
                    + " and start the JVM with --sun-misc-unsafe-memory-access=allow";
        }
        return error == DecodeError.BAD_MAGIC
                ? "If the sender is a member, give both the same secret file; otherwise stop it from sending to this port"
                : "The member keeps running. If this repeats, check which program sends from that address";
    }
}
