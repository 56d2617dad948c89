/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.simulator.internal.text.ValueText;

/** Checks settings and writes with the engine's own validation, so that a scenario is rejected before it runs. */
final class ScenarioEngineLimitsCheck {
    private static final GossipAddress ANY_ADDRESS = GossipAddress.of(new byte[] {10, 0, 0, 1}, 7_946);

    private final GossipConfig config;

    /**
     * Checks the settings.
     *
     * @throws ScenarioException if an engine would reject them
     */
    ScenarioEngineLimitsCheck(EngineSettings settings, int members, int nodeIdBytes) {
        String nodeId = "n".repeat(Math.max(nodeIdBytes, ("n" + members).length()));
        try {
            config = settings.config(new NodeIdentity(nodeId, 1, ANY_ADDRESS)).build();
        } catch (IllegalArgumentException rejection) {
            throw new ScenarioException(String.valueOf(rejection.getMessage()));
        }
    }

    /** Checks the keys that each member has at the start. */
    void checkInitialKeys(int keys, int valueBytes) {
        if (keys > 0) {
            checkWrite("key" + keys, "x".repeat(valueBytes));
        }
    }

    /** Checks the key and value of a write or deletion. */
    void check(Action action) {
        if (action instanceof Action.Write write) {
            checkWrite(write.key(), ValueText.expand(write.key(), write.value()));
        } else if (action instanceof Action.Delete delete && ReservedKeys.isReserved(delete.key())) {
            checkWrite(delete.key(), "");
        }
    }

    private void checkWrite(String key, String value) {
        try {
            config.requireWritable(key, value);
        } catch (RefusedWriteException rejection) {
            throw new ScenarioException(String.valueOf(rejection.getMessage()));
        }
    }
}
