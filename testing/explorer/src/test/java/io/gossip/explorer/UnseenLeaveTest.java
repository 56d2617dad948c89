/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.StartHold;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a leave that only the heir sees, because gossip says no more about a member once its successor is live. */
@Tag("slow")
class UnseenLeaveTest {
    @ParameterizedTest(name = "known before the partition: {0}")
    @ValueSource(booleans = {false, true})
    void theOtherMembersFetchTheEntriesFromTheHeir(boolean wasKnown) {
        Fleet.run(1, fleet -> {
            fleet.start(4, 0);
            Member heir = fleet.data.get(0);
            List<Member> others = List.copyOf(fleet.data.subList(1, 4));
            Host host = fleet.newHost("data");
            fleet.options.setStartHold(StartHold.OFF); // the leaver may have to serve without having met anybody
            Member leaver = fleet.launch(host);
            if (wasKnown) {
                fleet.simulation.sleep(ofSeconds(5));
            }
            Fault fromHeir = fleet.simulation.network().cut(heir.host(), host);
            Fault toHeir = fleet.simulation.network().cut(host, heir.host());
            List<Fault> partition = others.stream()
                    .flatMap(other -> Stream.of(
                            fleet.simulation.network().cut(host, other.host()),
                            fleet.simulation.network().cut(other.host(), host)))
                    .toList();
            fleet.simulation.await(leaver.ready());
            fleet.simulation.sleep(ofSeconds(10));
            fleet.put(leaver, Fleet.SESSIONS, "session");

            fromHeir.end();
            toHeir.end();
            List<Fault> silence = others.stream()
                    .map(other -> fleet.simulation.network().cut(heir.host(), other.host()))
                    .toList();
            leaver.stop();
            fleet.simulation.await(leaver::hasEnded);
            partition.forEach(Fault::end);
            fleet.launch(host);
            fleet.simulation.sleep(ofSeconds(1));
            silence.forEach(Fault::end);
            fleet.simulation.sleep(ofSeconds(8));

            assertThat(others).map(other -> fleet.size(other, Fleet.SESSIONS)).containsOnly(1);
        });
    }
}
