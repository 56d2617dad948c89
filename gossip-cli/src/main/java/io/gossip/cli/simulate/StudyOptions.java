/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.simulate;

import io.gossip.config.internal.text.DurationFormat;
import io.gossip.core.detection.DetectorRule;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.internal.study.DetectionPlan;
import io.gossip.simulator.internal.study.Event;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for the studies of {@code gossip simulate}. The initial values are the defaults. */
final class StudyOptions {
    @Option(
            names = "--detection-study",
            description = "measure the detection time and false positives of the failure detector")
    boolean study;

    @Option(
            names = "--scale-study",
            description = "measure traffic, latency and CPU time for several cluster sizes (can take minutes)")
    boolean scale;

    @Option(
            names = "--members",
            paramLabel = "N",
            split = ",",
            description = "studies: cluster sizes (default: 10,30,100, and also 300 for --scale-study)")
    @Nullable
    List<Integer> members;

    @Option(
            names = "--protocol",
            paramLabel = "VERSION",
            description = "studies: protocol version v0, v1 or v2 (default: v0, or all three for --scale-study)")
    @Nullable
    ProtocolVersion protocol;

    @Option(
            names = "--node-id-bytes",
            split = ",",
            paramLabel = "N",
            description = "scale study: lengths of node ids (default: 9,20,40)")
    List<Integer> nodeIdBytes = List.of(9, 20, 40);

    @Option(
            names = "--real-engines",
            paramLabel = "N",
            description =
                    "scale study: run only N real engines, with protocol v2, and model the other members (default: all are real)")
    @Nullable
    Integer realEngines;

    @Option(
            names = "--loss",
            paramLabel = "PERCENT",
            split = ",",
            description = "detection study: packet loss in percent (default: 0,25,50)")
    List<Double> losses = List.of(0.0, 25.0, 50.0);

    @Option(
            names = "--intervals",
            paramLabel = "DURATION",
            split = ",",
            description = "detection study: gossip intervals (default: 100ms,1s)")
    List<Duration> intervals = List.of(Duration.ofMillis(100), Duration.ofSeconds(1));

    @Option(
            names = "--initial-interval",
            paramLabel = "DURATION",
            description = "detection study: initially assumed time between heartbeats (default: 5s)")
    Duration initialInterval = Duration.ofSeconds(5);

    @Option(
            names = "--warm-up",
            paramLabel = "ROUNDS",
            description = "detection study: rounds before the event (default: ${DEFAULT-VALUE})")
    int warmUp = 300;

    @Option(
            names = "--watch",
            paramLabel = "ROUNDS",
            description = "detection study: rounds observed after the event (default: ${DEFAULT-VALUE})")
    int watch = 60;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "detection study: runs per row (default: ${DEFAULT-VALUE})")
    int runs = 1;

    @Option(
            names = "--event",
            paramLabel = "EVENT",
            converter = EventName.class,
            description =
                    "detection study: the fault of one member: crash, pause:DURATION, or deaf:PERCENT to lose that much of its incoming traffic (default: crash)")
    Event event = new Event.Crash();

    int selectedModes() {
        return (study ? 1 : 0) + (scale ? 1 : 0);
    }

    List<Integer> membersOr(List<Integer> defaults) {
        List<Integer> given = members;
        return given == null ? defaults : given;
    }

    DetectionPlan plan(@Nullable DetectorRule rule, long randomSeed) {
        return new DetectionPlan(
                membersOr(List.of(10, 30, 100)),
                losses.stream().map(percent -> percent / 100).toList(),
                intervals,
                rule == null ? List.of(DetectorRule.values()) : List.of(rule),
                initialInterval,
                warmUp,
                watch,
                runs,
                randomSeed);
    }

    /** Parses {@code crash}, {@code pause:10s} or {@code deaf:90}. */
    static final class EventName implements picocli.CommandLine.ITypeConverter<Event> {
        @Override
        public Event convert(String text) {
            try {
                if (text.equals("crash")) {
                    return new Event.Crash();
                } else if (text.startsWith("pause:")) {
                    return new Event.Pause(DurationFormat.parse(text.substring("pause:".length())));
                } else if (text.startsWith("deaf:")) {
                    double percent = Double.parseDouble(text.substring("deaf:".length()));
                    if (percent >= 0 && percent <= 100) {
                        return new Event.Deaf(percent / 100);
                    }
                    throw new TypeConversionException("'" + text + "': the percentage must be from 0 to 100");
                }
            } catch (IllegalArgumentException e) {
                String reason = text.startsWith("deaf:") ? "the percentage must be a plain number" : e.getMessage();
                throw new TypeConversionException(
                        "'" + text + "': " + reason + ". Use a value such as pause:10s or deaf:90");
            }
            throw new TypeConversionException("expected crash, pause:DURATION or deaf:PERCENT, got '" + text + "'");
        }
    }

    List<ProtocolVersion> protocols() {
        if (realEngines != null) {
            return List.of(ProtocolVersion.V2);
        }
        return protocol == null ? List.of(ProtocolVersion.values()) : List.of(protocol);
    }
}
