/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.internal.liveness.Suspect.Action;
import io.gossip.transport.internal.liveness.Suspect.Evidence;
import io.gossip.transport.internal.liveness.Suspect.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts about a member that falls silent at the time 0, and their times in milliseconds, with the default settings. */
class SuspectTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # evidence, at 0 or @time                 | peer port | circumstances        | verdicts
            NEIGHBOUR LINE_RESPONDED                  | SILENT    | NONE                 | {UNREACHABLE=3000}
            NEIGHBOUR LINE_RESPONDED                  | SILENT    | RELAYED              | {}
            NEIGHBOUR LINE_RESPONDED                  | SILENT    | CUT_OFF              | {}
            NEIGHBOUR LINE_RESPONDED                  | SILENT    | CUT_OFF PAIR         | {UNREACHABLE=3000}
            NEIGHBOUR LINE_RESPONDED                  | REFUSES   | NONE                 | {}
            NEIGHBOUR LINE_RESPONDED                  | ACCEPTS   | NONE                 | {PAUSED=1600, LONG_PAUSED=6050}
            NEIGHBOUR LINE_RESPONDED                  | ACCEPTS   | RETURNS              | {PAUSED=1600, NOT_PAUSED=5000}
            NEIGHBOUR LINE_RESPONDED UNWATCHED@2000   | SILENT    | NONE                 | {}
            NEIGHBOUR                                 | SILENT    | NONE                 | {}
            SILENCE_REPORTED@1599                     | SILENT    | NONE                 | {UNREACHABLE=3000}
            HALFWAY@4000                              | ACCEPTS   | NONE                 | {PAUSED=4300, LONG_PAUSED=6050}
            HALFWAY@4000                              | SILENT    | NONE                 | {}
            RESUMED                                   | SILENT    | NONE                 | {UNREACHABLE=1800}
            RESUMED                                   | REFUSES   | NONE                 | {UNREACHABLE=1800}
            RESUMED                                   | ACCEPTS   | NONE                 | {}
            RESUMED                                   | ACCEPTS   | NO_LIFE_LINE         | {UNREACHABLE=1800}
            RESUMED                                   | SILENT    | RELAYED              | {}
            RESUMED                                   | SILENT    | CUT_OFF              | {}
            LINE_CLOSED                               | REFUSES   | UDP_CLOSED           | {CRASHED=50}
            LINE_CLOSED                               | REFUSES   | UDP_CLOSED WINDOWS   | {CRASHED=2050}
            LINE_CLOSED                               | REFUSES   | NONE                 | {CRASHED=650}
            LINE_CLOSED DATAGRAM@10                   | REFUSES   | UDP_CLOSED           | {CRASHED=100}
            LINE_CLOSED DATAGRAM@600                  | REFUSES   | NONE                 | {}
            LINE_CLOSED                               | REFUSES   | UDP_CLOSED CONNECTED | {}
            LINE_CLOSED                               | REFUSES   | LATER_GENERATION     | {REPLACED=50}
            LINE_CLOSED                               | SILENT    | UDP_CLOSED           | {}
            LINE_CLOSED                               | ACCEPTS   | NONE                 | {}
            LINE_CLOSED IDENTIFIED_SUCCESSOR@5        | ACCEPTS   | NONE                 | {REPLACED=5}
            LINE_CLOSED LINE_REFUSED@100              | REFUSES   | NONE                 | {CRASHED=650}
            CRASH_REPORTED                            | REFUSES   | NONE                 | {CRASHED=50}
            CRASH_REPORTED                            | ACCEPTS   | NONE                 | {}
            LINE_REFUSED                              | REFUSES   | NONE                 | {}
            LINE_REFUSED                              | REFUSES   | PAIR                 | {}
            LINE_REFUSED                              | REFUSES   | LATER_GENERATION     | {}
            LINE_REFUSED                              | REFUSES   | UDP_CLOSED PAIR      | {UNREACHABLE=50}
            LINE_REFUSED                              | REFUSES   | UDP_CLOSED           | {UNREACHABLE=1250}
            LINE_REFUSED                              | REFUSES   | UDP_CLOSED RELAYED   | {}
            LINE_REFUSED                              | REFUSES   | UDP_CLOSED CONNECTED | {}
            LINE_REFUSED                              | REFUSES   | UDP_CLOSED IDLE_LINE | {}
            NEIGHBOUR@5000 LINE_REFUSED@5000          | REFUSES   | UDP_CLOSED           | {UNREACHABLE=6250}
            SILENCE_REPORTED@1599                     | REFUSES   | UDP_CLOSED           | {UNREACHABLE=2850}
            SILENCE_REPORTED@1599                     | REFUSES   | UDP_CLOSED RELAYED   | {}
            SILENCE_REPORTED@1599                     | REFUSES   | NONE                 | {}
            LINE_REFUSED LINE_CLOSED@100              | REFUSES   | UDP_CLOSED           | {CRASHED=150}
            LINE_REFUSED CRASH_REPORTED@100           | REFUSES   | UDP_CLOSED           | {CRASHED=150}
            KNOCK_ACCEPTED@4000 LINE_CLOSED@4500      | REFUSES   | UDP_CLOSED           | {PAUSED=4300, CRASHED=4550}
            KNOCK_ACCEPTED@4000 SILENCE_REPORTED@4499 | SILENT    | NONE                 | {PAUSED=4300, UNREACHABLE=5900}
            """)
    void evidenceLeadsToVerdicts(String evidence, PeerPort port, String circumstances, String verdicts) {
        assertThat(new Run(evidence, port, circumstances).verdicts).hasToString(verdicts);
    }

    @Test
    void aRunningNeighbourGetsNoProbes() {
        assertThat(new Run("NEIGHBOUR LINE_RESPONDED", PeerPort.ACCEPTS, "RELAYED").actions)
                .isEmpty();
    }

    @Test
    void oneConnectionServesAWholePause() {
        Run run = new Run("HALFWAY@4000", PeerPort.ACCEPTS, "RETURNS");

        assertThat(run.actions).containsExactly(Action.KNOCK, Action.EXCUSE, Action.SYN, Action.SYN, Action.SYN);
        assertThat(run.suspect.isSettled()).isTrue();
    }

    @Test
    void lateTimersDoNotReduceTheNumberOfProbes() {
        for (String circumstance : List.of("NONE", "LATE_TIMERS")) {
            Run run = new Run("NEIGHBOUR LINE_RESPONDED", PeerPort.SILENT, circumstance);

            assertThat(run.verdicts).containsOnlyKeys(Verdict.UNREACHABLE);
            assertThat(Collections.frequency(run.actions, Action.KNOCK)).isEqualTo(17);
        }
    }

    enum PeerPort {
        SILENT,
        REFUSES,
        /** The kernel accepts, and the process says nothing. */
        ACCEPTS
    }

    private enum Circumstance {
        NONE,
        /** Its heartbeat keeps rising. */
        RELAYED,
        /** Its heartbeat rises again after 5 s. */
        RETURNS,
        /** The observer receives no datagrams. */
        CUT_OFF,
        PAIR,
        WINDOWS,
        UDP_CLOSED,
        CONNECTED,
        IDLE_LINE,
        LATER_GENERATION,
        NO_LIFE_LINE,
        LATE_TIMERS
    }

    private record Arrival(Evidence evidence, long millis) {}

    /** Runs a suspect for 15 s, or until the member is dead. */
    private static final class Run implements Suspect.Facts {
        private static final List<Verdict> DEATHS = List.of(Verdict.UNREACHABLE, Verdict.CRASHED, Verdict.REPLACED);

        final Suspect suspect = new Suspect(this);
        final Map<Verdict, Long> verdicts = new LinkedHashMap<>();
        final List<Action> actions = new ArrayList<>();
        private final List<Arrival> arrivals = new ArrayList<>();
        private final PeerPort port;
        private final List<Circumstance> circumstances;
        private long nowMillis;

        Run(String evidence, PeerPort port, String circumstances) {
            this.port = port;
            this.circumstances = Stream.of(circumstances.split(" ", -1))
                    .map(Circumstance::valueOf)
                    .toList();
            for (String item : evidence.split(" ", -1)) {
                String[] parts = (item + "@0").split("@", -1);
                arrivals.add(new Arrival(Evidence.valueOf(parts[0]), Long.parseLong(parts[1])));
            }
            for (Arrival next = next(); next.millis < 15_000 && isLive(); next = next()) {
                nowMillis = next.millis + (has(Circumstance.LATE_TIMERS) ? 400 : 0);
                Suspect.Step step = suspect.step(next.evidence, nowMillis);
                step.actions().forEach(this::perform);
                if (step.verdict() != null) {
                    verdicts.putIfAbsent(step.verdict(), nowMillis);
                }
            }
        }

        private Arrival next() {
            arrivals.sort(Comparator.comparingLong(Arrival::millis));
            return arrivals.isEmpty() || arrivals.get(0).millis > suspect.dueMillis()
                    ? new Arrival(Evidence.TIMER, suspect.dueMillis())
                    : arrivals.remove(0);
        }

        private void perform(Action action) {
            actions.add(action);
            long refusedMillis = nowMillis + times().refusalDelayMillis();
            if (action == Action.KNOCK && port == PeerPort.ACCEPTS) {
                arrivals.add(new Arrival(Evidence.KNOCK_ACCEPTED, nowMillis));
            } else if (action == Action.KNOCK && port == PeerPort.REFUSES) {
                arrivals.add(new Arrival(Evidence.KNOCK_REFUSED, refusedMillis));
            } else if (action == Action.IDENTIFY && port == PeerPort.REFUSES) {
                arrivals.add(new Arrival(Evidence.IDENTIFY_REFUSED, refusedMillis));
            }
        }

        private boolean has(Circumstance circumstance) {
            return circumstances.contains(circumstance);
        }

        @Override
        public ProbeTimes times() {
            return new ProbeTimes(1_000, 4_000, 16_000, has(Circumstance.WINDOWS) ? 2_000 : 0);
        }

        @Override
        public boolean isLive() {
            return Collections.disjoint(verdicts.keySet(), DEATHS);
        }

        @Override
        public boolean isOnRing() {
            return !has(Circumstance.NO_LIFE_LINE);
        }

        @Override
        public long heartbeat() {
            return has(Circumstance.RELAYED) || (has(Circumstance.RETURNS) && nowMillis >= 5_000)
                    ? nowMillis / 1_000
                    : 0;
        }

        @Override
        public long silenceMillis() {
            return nowMillis - heartbeat() * 1_000;
        }

        @Override
        public double suspicion() {
            return silenceMillis() / 6_000.0;
        }

        @Override
        public Suspect.Line incomingLine() {
            if (has(Circumstance.CONNECTED)) {
                return Suspect.Line.IN_USE;
            }
            return has(Circumstance.IDLE_LINE) ? Suspect.Line.IDLE : Suspect.Line.NONE;
        }

        @Override
        public boolean isUdpPortClosed() {
            return has(Circumstance.UDP_CLOSED) && actions.contains(Action.TEST_UDP_PORT);
        }

        @Override
        public boolean hasSuccessor() {
            return has(Circumstance.LATER_GENERATION);
        }

        @Override
        public boolean hasOwnReport() {
            return false;
        }

        @Override
        public boolean hasThirdMember() {
            return !has(Circumstance.PAIR);
        }

        @Override
        public boolean hasTurn() {
            return true;
        }

        @Override
        public long datagrams() {
            return has(Circumstance.CUT_OFF) ? 0 : nowMillis;
        }
    }
}
