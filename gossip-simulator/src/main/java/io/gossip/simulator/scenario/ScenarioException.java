/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

/** Signals an invalid scenario. The message says what was expected, and gives the line if there is one. */
public final class ScenarioException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param message what is wrong and what was expected, for the author of the scenario
     */
    public ScenarioException(String message) {
        super(message);
    }
}
