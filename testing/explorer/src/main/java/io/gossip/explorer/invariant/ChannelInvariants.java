/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** The Raft messages and replies from one process to another arrive unchanged and at most once, and in order while their connection lasts. */
public final class ChannelInvariants {
    private record Sent(long number, double millis) {}

    private final Life sender;
    private final History history;
    private final Findings findings;

    /** The messages that have not arrived, by their checksum. Equal ones cannot be told apart. */
    private final Map<Long, List<Sent>> underway = new HashMap<>();

    private long sent;
    private long lastArrived;

    public ChannelInvariants(Life sender, History history, Findings findings) {
        this.sender = sender;
        this.history = history;
        this.findings = findings;
    }

    public void sent(byte[] message, double millis) {
        underway.computeIfAbsent(checksum(message), first -> new ArrayList<>(1)).add(new Sent(++sent, millis));
    }

    public void arrived(Life receiver, byte[] message, double millis) {
        long checksum = checksum(message);
        List<Sent> equal = underway.get(checksum);
        if (equal == null) {
            findings.check(
                    Checker.CHANNELS,
                    false,
                    () -> receiver + " got a message that " + sender + " has not sent, or not that often");
            return;
        }
        int index = 0;
        while (index < equal.size() - 1 && equal.get(index).number() < lastArrived) {
            index++;
        }
        Sent match = equal.remove(index);
        if (equal.isEmpty()) {
            underway.remove(checksum);
        }
        boolean isInOrder = match.number() > lastArrived;
        lastArrived = Math.max(lastArrived, match.number());
        findings.judge(
                Checker.CHANNELS,
                isInOrder,
                isInOrder || !hadFault(receiver, match.millis() - Checker.SETTLE_MILLIS, millis)
                        ? null
                        : Reason.CUT_OFF,
                () -> "The message that " + sender + " sent to " + receiver + " at " + History.format(match.millis())
                        + " was overtaken");
    }

    private boolean hadFault(Life receiver, double from, double to) {
        return history.disturbances.stream()
                .anyMatch(fault -> fault.overlaps(from, to) && (fault.hits(sender) || fault.hits(receiver)));
    }

    private static long checksum(byte[] message) {
        CRC32C checksum = new CRC32C();
        checksum.update(message);
        return checksum.getValue() << Integer.SIZE | message.length;
    }
}
