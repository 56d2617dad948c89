/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.List;

/**
 * A member's answer to its health checks.
 *
 * @param life the member
 * @param time when it answered
 * @param isClosed whether the application had closed the node
 * @param isReady whether readiness passed
 * @param isAlive whether liveness passed
 * @param problems the labels of its problems
 */
public record Probe(Life life, double time, boolean isClosed, boolean isReady, boolean isAlive, List<String> problems) {
    @Override
    public String toString() {
        return life + " was " + (isReady ? "ready" : "not ready") + " and " + (isAlive ? "alive" : "not alive") + " at "
                + History.format(time) + ", with the problems " + problems;
    }
}
