/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.startup;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The identity, addresses, seeds and encryption state with which a node started, as its startup log line shows them.
 *
 * @param self the node, with its advertised address
 * @param clusterId its cluster
 * @param listen the address of its UDP socket
 * @param reason how the address was chosen; null if it was configured
 * @param peerPort its TCP port; 0 for none
 * @param seeds the configured seeds, for display
 * @param localRange the addresses of local discovery, including its own; empty if it does not use local discovery
 * @param encryption the state of encryption, for display
 */
public record NodeStartupInfo(
        NodeIdentity self,
        String clusterId,
        GossipAddress listen,
        @Nullable String reason,
        int peerPort,
        List<String> seeds,
        List<GossipAddress> localRange,
        String encryption) {
    public NodeStartupInfo {
        seeds = List.copyOf(seeds);
        localRange = List.copyOf(localRange);
    }

    /** {@return the log line of a node that runs by itself} */
    public String logLine() {
        return logLine(null, 0);
    }

    /**
     * Returns the log line of a cluster manager.
     *
     * @param bus the advertised address of the event bus; null to omit it
     * @param members the number of members on the bus; 0 to omit it
     */
    public String logLine(@Nullable String bus, int members) {
        StringJoiner line = new StringJoiner(
                ", ",
                "Member " + ErrorTextSanitizer.oneLine(self.nodeId()) + " of cluster '"
                        + ErrorTextSanitizer.oneLine(clusterId) + "' started: ",
                "");
        line.add("gossip " + listen + "/udp"
                + (listen.equals(self.gossipAddress()) ? "" : " advertised as " + self.gossipAddress())
                + (reason == null ? "" : " (" + reason + ")"));
        line.add(peerPort == 0 ? "no peer port" : "peer port " + peerPort + "/tcp");
        if (bus != null) {
            line.add("event bus " + bus + "/tcp");
        }
        line.add(seeds.isEmpty() ? "no seeds" : "seeds " + ErrorTextSanitizer.oneLine(String.join(" ", seeds)));
        if (!localRange.isEmpty()) {
            line.add("local discovery on ports " + localRange.getFirst().port() + "-"
                    + localRange.getLast().port());
        }
        line.add("encryption " + encryption);
        if (members > 0) {
            line.add("members " + members);
        }
        return line.toString();
    }
}
