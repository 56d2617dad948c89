/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoterRollCallTest {
    /** Each letter is a member, and "n" is the new one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # leader | voters | heard | unreachable | gone | leaving | over  | over if patient
                     |        |       |             |      |         | true  | true
            a        | abc    | abc   |             |      |         | true  | true
            a        | abc    | ab    |             |      |         | false | false
            a        | ab     | ab    |             |      |         | false | false
            a        | abn    | ab    | c           |      |         | true  | true
            a        | abcn   | ab    | c           |      |         | false | false
            a        | abn    | ab    | b           |      |         | true  | false
            a        | abc    | abc   |             |      | c       | true  | false
                     | a      | a     | b           |      |         | true  | false
                     | a      | a     | bc          | bc   |         | true  | true
                     | abn    | ab    |             |      |         | true  | false
            """)
    void endsWhenTheGroupNoLongerNeedsTheMember(
            String leader,
            String voters,
            String heard,
            String unreachable,
            String gone,
            String leaving,
            boolean isOver,
            boolean isOverIfPatient) {
        LocalRaftGroupView view = new LocalRaftGroupView(
                "group", leader, names(voters), names(voters).contains("n"), null, 0, null);
        VoterRollCall.Absences absences = new VoterRollCall.Absences(
                names(unreachable), Set.copyOf(names(gone)), names(leaving)::contains, voter -> 0, voter -> false, 0);
        VoterRollCall call = new VoterRollCall("n", 3, false);
        names(heard).forEach(voter -> call.heard(voter, view));

        assertThat(call.isOver(view, absences)).isEqualTo(isOver);
        call.setPatient(true);
        assertThat(call.isOver(view, absences)).isEqualTo(isOverIfPatient);
    }

    /** Only "b" and "c" are silent, there is no leader, and "x" has left. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # voters | b is absent | c is absent | outage | durable | over  | guards the last voter
            a        | 34999       | 34999       | 99000  |         | false | true
            a        | 35000       | 34999       | 0      |         | false | false
            a        | 35000       | 35000       | 0      |         | true  | false
            abc      | 35000       | 35000       | 0      |         | true  | false
            ad       | 35000       | 35000       | 34999  |         | false | false
            ad       | 35000       | 35000       | 35000  |         | true  | false
            a        | 35000       | 35000       | 0      | n       | true  | false
            a        | 99000       | 99000       | 99000  | abc     | false | true
            a        | 99000       | 99000       | 99000  | a       | false | true
            a        | 99000       | 99000       | 99000  | c       | false | true
            """)
    void givesUpOnVotersInMemoryThatAreBehindALongPartition(
            String voters,
            long bMillis,
            long cMillis,
            long outageMillis,
            String durable,
            boolean isOver,
            boolean guards) {
        LocalRaftGroupView view = new LocalRaftGroupView("group", null, names(voters), false, null, 0, null);
        Map<String, Long> absentMillis = Map.of("b", bMillis, "c", cMillis);
        VoterRollCall.Absences absences = new VoterRollCall.Absences(
                names("bc"),
                Set.of("x"),
                voter -> false,
                voter -> absentMillis.getOrDefault(voter, 0L),
                names(durable)::contains,
                outageMillis);
        VoterRollCall call = new VoterRollCall("n", 3, false);
        call.setPatient(true);

        assertThat(call.isOver(view, absences)).isEqualTo(isOver);
        assertThat(call.guardsLastVoter(view, absences)).isEqualTo(guards);
    }

    private static List<String> names(@Nullable String letters) {
        return letters == null
                ? List.of()
                : letters.chars().mapToObj(Character::toString).toList();
    }
}
