/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.option.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is to become of a running node for which other options are wanted.
 *
 * @param options the former ones with what can change live
 * @param config the same for the engine; checked
 * @param outcome what the node's owner is told
 */
record ReconfigurationPlan(GossipNodeOptions options, GossipConfig config, Reconfiguration outcome) {
    /** Whoever leaves them open is content with what was generated at the start. */
    private static final Set<Option<?>> GENERATED = Set.of(NodeOptionTable.NODE_ID, NodeOptionTable.GENERATION);

    /** Throws for options that can never work. */
    static ReconfigurationPlan of(
            GossipNodeOptions inForce, GossipNodeOptions wanted, NodeIdentity self, Transport transport) {
        AddressSelector.check(wanted);
        wanted.checkPlaintextPolicy();
        // Until the restart that begins or ends to seal, the node goes on as it does.
        boolean staysSealed = inForce.getSecretFile() != null && wanted.getSecretFile() != null;
        // Nor may a list that got lost have it believe everybody.
        boolean keepsSigners = inForce.getTrustedSigners().isEmpty()
                == wanted.getTrustedSigners().isEmpty();
        GossipNodeOptions options = new GossipNodeOptions(inForce);
        List<String> applied = new ArrayList<>();
        List<String> needRestart = new ArrayList<>();
        for (Option<?> option : wanted.values.differences(inForce.values)) {
            if (option.isLive()
                    && (staysSealed || !option.equals(NodeOptionTable.PLAIN))
                    && (keepsSigners || !option.equals(NodeOptionTable.TRUSTED_SIGNERS))) {
                options.values.copy(option, wanted.values);
                applied.add(option.name());
            } else if (wanted.values.isSet(option) || !GENERATED.contains(option)) {
                needRestart.add(option.name());
            }
        }
        return new ReconfigurationPlan(
                options, EngineConfigFactory.of(options, self, transport), new Reconfiguration(applied, needRestart));
    }

    /** The outcome; throws if one of these keys could not be set after the change. */
    Reconfiguration outcomeWith(Map<String, String> keyValues) {
        keyValues.forEach(config::requireWritable);
        return outcome;
    }
}
