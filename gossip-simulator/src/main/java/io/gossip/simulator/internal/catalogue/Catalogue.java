/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.catalogue;

import io.gossip.simulator.scenario.Scenario;
import io.gossip.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The built-in scenarios. The {@code about} line of each one says what it demonstrates. */
public final class Catalogue {
    private static final String FOLDER = "/io/gossip/simulator/scenarios/";

    private Catalogue() {}

    /** {@return the names of all built-in scenarios, in the order of the catalogue} */
    public static List<String> names() {
        return text("catalogue.txt").lines().filter(line -> !line.isBlank()).toList();
    }

    /**
     * Reads a built-in scenario.
     *
     * @param name one of {@link #names()}
     * @throws ScenarioException if there is no scenario with this name
     */
    public static Scenario read(String name) {
        return find(name)
                .orElseThrow(() -> new ScenarioException(
                        "the catalogue has no scenario '" + name + "'; 'gossip simulate --list' prints the names"));
    }

    /**
     * Reads a built-in scenario if it exists.
     *
     * @param name any text
     * @return the scenario, or empty if there is none with this name
     */
    public static Optional<Scenario> find(String name) {
        return names().contains(name) ? Optional.of(Scenario.parse(text(name + ".scenario"))) : Optional.empty();
    }

    private static String text(String file) {
        try (InputStream in = Catalogue.class.getResourceAsStream(FOLDER + file)) {
            if (in == null) {
                throw new IllegalStateException("the simulator jar lacks the resource " + FOLDER + file
                        + ". Reinstall it, or keep its resources if you repackage it");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
