/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** A mutable copy of {@link EngineSettings}, for the builder. */
final class MutableEngineSettings {
    Duration interval;
    ProtocolVersion protocol;
    int fanout;
    double phiThreshold;
    Duration initialInterval;
    DetectorRule detectorRule;
    Duration tombstoneGrace;
    Duration deadNodeGrace;
    int datagramBytes;
    int maxMembers;
    Duration pushPause;
    MemberSet rustLike;
    Duration lifeLine;
    boolean sealed;
    long stateBytes;
    final Map<String, String> options;

    MutableEngineSettings(EngineSettings from) {
        interval = from.interval();
        protocol = from.protocol();
        fanout = from.fanout();
        phiThreshold = from.phiThreshold();
        initialInterval = from.initialInterval();
        detectorRule = from.detectorRule();
        tombstoneGrace = from.tombstoneGrace();
        deadNodeGrace = from.deadNodeGrace();
        datagramBytes = from.datagramBytes();
        maxMembers = from.maxMembers();
        pushPause = from.pushPause();
        rustLike = from.rustLike();
        lifeLine = from.lifeLine();
        sealed = from.sealed();
        stateBytes = from.stateBytes();
        options = new TreeMap<>(from.options());
    }

    EngineSettings settings() {
        return new EngineSettings(
                interval,
                protocol,
                fanout,
                phiThreshold,
                initialInterval,
                detectorRule,
                tombstoneGrace,
                deadNodeGrace,
                datagramBytes,
                maxMembers,
                pushPause,
                rustLike,
                lifeLine,
                sealed,
                stateBytes,
                options);
    }
}
