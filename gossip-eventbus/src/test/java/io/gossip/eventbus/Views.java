/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.testkit.Waiting;
import java.time.Duration;
import java.util.function.Predicate;

/** Waits for cluster views from a test's thread. */
final class Views {
    private Views() {}

    /** Returns the first snapshot that meets the condition. */
    static ClusterPicture until(ClusterView view, Predicate<ClusterPicture> condition) {
        return Waiting.result(view.await(condition, Duration.ofSeconds(Waiting.TIMEOUT_SECONDS - 1)));
    }
}
