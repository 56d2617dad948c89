/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.gossip.testkit.lower.Base;
import io.gossip.testkit.lower.Callback;
import io.gossip.testkit.upper.Client;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ArchitectureChecksTest {
    private static final String ROOT = "io.gossip.testkit";
    private static final Set<String> LOWER = Set.of("lower");
    private static final Set<String> UPPER = Set.of("upper");
    private static final Set<String> BOTH = Set.of("lower", "upper");

    @Test
    void acceptsAUseOfAnEarlierOrTheSameTier() {
        check(List.of(LOWER, UPPER), Base.class, Client.class);
        check(List.of(BOTH), Base.class, Client.class);
    }

    @Test
    void acceptsAnExemptUse() {
        ArchitectureChecks.checkTiers(
                new ClassFileImporter().importClasses(Base.class, Client.class, Callback.class),
                ROOT,
                List.of(LOWER, UPPER),
                (user, used) -> user.equals("lower") && used.equals(Client.class.getName()));
    }

    @Test
    void rejectsAUseOfALaterTier() {
        assertThatThrownBy(() -> check(List.of(LOWER, UPPER), Callback.class, Client.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("later tier");
    }

    @Test
    void rejectsAnInlinedConstantOfALaterTier() {
        assertThatThrownBy(() -> check(List.of(UPPER, LOWER), Base.class, Client.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("later tier");
    }

    @Test
    void rejectsACycleWithinATier() {
        assertThatThrownBy(() -> check(List.of(BOTH), Base.class, Client.class, Callback.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("cycle");
    }

    @Test
    void rejectsAnUnlistedPackage() {
        assertThatThrownBy(() -> check(List.of(LOWER), Base.class, Client.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("exactly");
    }

    @Test
    void rejectsAListedPackageWithoutClasses() {
        assertThatThrownBy(() -> check(List.of(LOWER, UPPER), Base.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("exactly");
    }

    @Test
    void rejectsAPackageInTwoTiers() {
        assertThatThrownBy(() -> check(List.of(LOWER, BOTH), Base.class, Client.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("more than one");
    }

    @Test
    void failsIfThereIsNothingToCheck() {
        assertThatThrownBy(() -> check(List.of()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("no classes");
    }

    private static void check(List<Set<String>> tiers, Class<?>... types) {
        ArchitectureChecks.checkTiers(new ClassFileImporter().importClasses(types), ROOT, tiers, (user, used) -> false);
    }
}
