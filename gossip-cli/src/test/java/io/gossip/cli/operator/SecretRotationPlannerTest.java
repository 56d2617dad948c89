/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.operator.SecretRotationPlanner.MemberSecrets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretRotationPlannerTest {
    @Test
    void noStepIsSafeWhileAStateIsUnknown() {
        MemberSecrets unknown = MemberSecrets.of("b", "");
        List<SecretRotationPlanner.Step> steps =
                SecretRotationPlanner.next(List.of(MemberSecrets.of("a", "A,B"), unknown));
        assertThat(SecretRotationPlanner.markUnsafeIfUnknown(steps, List.of(unknown)))
                .noneMatch(SecretRotationPlanner.Step::isSafe)
                .contains(
                        new SecretRotationPlanner.Step("remove B", false, "state not verified or not yet received: b"));
    }

    @Test
    void namesEveryMemberThatLacksASecret() {
        List<MemberSecrets> holders = new ArrayList<>(List.of(MemberSecrets.of("a", "A,B")));
        List.of("b", "c", "d", "e", "f").forEach(name -> holders.add(MemberSecrets.of(name, "A")));

        assertThat(SecretRotationPlanner.next(holders))
                .filteredOn(step -> step.action().startsWith("add"))
                .containsExactly(new SecretRotationPlanner.Step("add B", true, "missing on: b, c, d, e, f"));
    }

    /** Each row has the members' announcements, separated by spaces, and the expected steps. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "- -;",
                "A A; plain: accept = safe|plain: send = rejecting plain datagrams: a, b",
                "A,B A; put B first = missing on: b|remove A = used for encryption by: a, b|remove B = safe",
                "A,B A,B; put B first = safe|remove A = used for encryption by: a, b|remove B = safe",
                "B,A A,B; put B first = safe|put A first = safe|remove B = used for encryption by: a|remove A = used for encryption by: b",
                "B,A B,A; remove B = used for encryption by: a, b|put A first = safe|remove A = safe",
                "A,plain=send -; put A first = missing on: b|plain: accept = an encryption secret is missing on: b|plain: refuse = sending plain datagrams: a, b",
                "A,plain=send B,plain=send; plain: accept = an encryption secret is missing on: a, b",
                "A,B,plain=send B,plain=send; plain: accept = an encryption secret is missing on: b",
                "A,plain=send A,plain=send; plain: accept = safe|no secret-file = safe|plain: refuse = sending plain datagrams: a, b",
                "A,plain=accept A,plain=send; plain: accept = safe|no secret-file = still encrypting: a|plain: refuse = sending plain datagrams: b|plain: send = safe",
                "A,plain=accept A,plain=accept; plain: refuse = safe|plain: send = safe",
                "A,plain=accept A; plain: refuse = safe|plain: send = rejecting plain datagrams: b"
            })
    void reportsWhichStepsAreSafe(String announcements, String expected) {
        List<MemberSecrets> holders = new ArrayList<>();
        for (String one : announcements.split(" ", -1)) {
            holders.add(MemberSecrets.of(String.valueOf((char) ('a' + holders.size())), one.equals("-") ? "" : one));
        }

        List<String> steps = SecretRotationPlanner.next(holders).stream()
                .map(step -> step.action() + " = " + (step.isSafe() ? "safe" : step.why()))
                .toList();
        String[] wanted = expected == null ? new String[0] : expected.split("\\|", -1);
        assertThat(steps).containsAll(List.of(wanted));
        if (wanted.length == 0) {
            assertThat(steps).isEmpty();
        }
    }
}
