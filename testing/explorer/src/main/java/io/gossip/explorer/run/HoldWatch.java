/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.cluster.internal.status.ServingMembers;
import io.gossip.common.internal.status.ManagerPort;
import io.gossip.core.internal.table.Member;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records which members {@linkplain Life#wasReleasedBesideOthers end their hold beside a serving member}. */
final class HoldWatch {

    /** For each held member, those that it took for serving at the last sample. */
    private final Map<Life, List<Life>> held = new HashMap<>();

    void sample(Application process, boolean isHeld, List<Application> running) {
        if (isHeld) {
            held.put(process.life(), serving(process, running));
            return;
        }
        List<Life> before = held.remove(process.life());
        if (before != null) {
            process.life().wasReleasedBesideOthers =
                    serving(process, running).stream().anyMatch(before::contains);
        }
    }

    /** {@return the others that serve and that a process sees serve} */
    private static List<Life> serving(Application process, List<Application> running) {
        List<Life> serving = new ArrayList<>();
        for (Application other : running) {
            Member listed = process.replica().listed(other.replica());
            if (listed == null || other.equals(process) || listed.isLite()) {
                continue;
            }
            // Not the product's serves(), because a fault in it would then excuse itself.
            if (other.life().leaving == History.NEVER
                    && listed.isLive()
                    && ServingMembers.isReady(listed)
                    && !listed.announces(ManagerPort.HELD_KEY)) {
                serving.add(other.life());
            }
        }
        return serving;
    }
}
