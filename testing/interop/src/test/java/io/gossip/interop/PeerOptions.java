/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.testkit.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The options for starting a member of either implementation. */
final class PeerOptions {
    final String nodeId;
    final List<String> seedNodes = new ArrayList<>();
    final Map<String, String> keyValues = new LinkedHashMap<>();
    String host;
    ProtocolVersion protocol;
    boolean auto; // Java members only

    @Nullable
    GossipAddress advertise; // Rust members only; null for the listening address

    String clusterId = "interop";
    long generation = 1;
    int port; // 0 for any free port
    Duration interval = Duration.ofMillis(100);
    Duration initialInterval = Duration.ofMillis(300);
    Duration tombstoneGrace = Duration.ofHours(1);
    Duration deadNodeGrace = Duration.ofHours(24);
    double phiThreshold = 8;
    boolean virtualTime;
    Duration pauseTimeout = Duration.ZERO; // Java members only
    long replyLimitBytes = 1024 * 1024; // Java members only

    PeerOptions(String nodeId, NetworkVariant variant) {
        this.nodeId = nodeId;
        this.host = variant.host;
        this.protocol = variant.protocol;
    }

    /** Returns an address that no member of another test gets, even after this one has been killed. */
    GossipAddress chooseAddress() {
        return GossipAddress.parse(host + ":" + (port == 0 ? FreePorts.next() : port));
    }

    PeerOptions seedNode(RunningMember peer) {
        seedNodes.add(peer.address().toString());
        return this;
    }

    PeerOptions seedNode(GossipAddress address) {
        seedNodes.add(address.toString());
        return this;
    }

    PeerOptions keyValue(String key, String value) {
        keyValues.put(key, value);
        return this;
    }

    PeerOptions protocol(ProtocolVersion value) {
        protocol = value;
        return this;
    }

    PeerOptions protocolAuto() {
        auto = true;
        return this;
    }

    PeerOptions advertise(GossipAddress value) {
        advertise = value;
        return this;
    }

    PeerOptions clusterId(String value) {
        clusterId = value;
        return this;
    }

    PeerOptions generation(long value) {
        generation = value;
        return this;
    }

    /** Sets the port. A member in virtual time needs one, although it opens no socket. */
    PeerOptions port(int value) {
        port = value;
        return this;
    }

    /** Reuses the port of a member that has stopped. */
    PeerOptions inPlaceOf(RunningMember peer) {
        port = peer.address().port();
        return this;
    }

    PeerOptions interval(Duration value) {
        interval = value;
        return this;
    }

    PeerOptions initialInterval(Duration value) {
        initialInterval = value;
        return this;
    }

    PeerOptions tombstoneGrace(Duration value) {
        tombstoneGrace = value;
        return this;
    }

    PeerOptions deadNodeGrace(Duration value) {
        deadNodeGrace = value;
        return this;
    }

    /** Also turns the life line on. */
    PeerOptions pauseTimeout(Duration value) {
        pauseTimeout = value;
        return this;
    }

    PeerOptions phiThreshold(double value) {
        phiThreshold = value;
        return this;
    }

    PeerOptions replyLimitBytes(long value) {
        replyLimitBytes = value;
        return this;
    }
}
