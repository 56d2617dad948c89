/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.config.internal.option.Option;
import io.gossip.config.internal.value.OptionValueStore;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.address.NodeAddressSelector;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The validated result of comparing the options of a running node with new ones.
 *
 * @param options the current options, with the changes that need no restart
 * @param config the engine configuration for these options
 * @param outcome the report for the caller
 */
record ReconfigurationPlan(GossipNodeOptions options, GossipConfig config, Reconfiguration outcome) {
    /** If these options are unset, the values that were generated at the start stay valid. */
    private static final Set<Option<?>> GENERATED = Set.of(NodeOptionTable.NODE_ID, NodeOptionTable.GENERATION);

    /** Plans the change, and throws if the new options are invalid. */
    static ReconfigurationPlan of(
            GossipNodeOptions current,
            GossipNodeOptions wanted,
            NodeIdentity self,
            Transport transport,
            long heapBytes) {
        NodeAddressSelector.check(wanted);
        NodeSettings wantedSettings = new NodeSettings(NodeSettings.of(wanted));
        wantedSettings.setSecretVariable(NodeSettings.of(current).hasSecretVariable());
        wantedSettings.checkPlaintextPolicy();
        // Enabling or disabling encryption needs a restart, and the plaintext policy stays unchanged until then.
        boolean staysEncrypted = NodeSettings.of(current).hasSecret() && wantedSettings.hasSecret();
        // Likewise, a signer list that was lost by accident must not make the node accept all state.
        boolean keepsSigners = current.getTrustedSigners().isEmpty()
                == wanted.getTrustedSigners().isEmpty();
        GossipNodeOptions options = new GossipNodeOptions(current);
        List<String> applied = new ArrayList<>();
        List<String> needRestart = new ArrayList<>();
        OptionValueStore values = NodeSettings.of(options).values();
        OptionValueStore wantedValues = wantedSettings.values();
        for (Option<?> option :
                wantedValues.differences(NodeSettings.of(current).values())) {
            if (option.isLive()
                    && (staysEncrypted || !option.equals(NodeOptionTable.PLAIN))
                    && (keepsSigners || !option.equals(NodeOptionTable.TRUSTED_SIGNERS))) {
                values.copy(option, wantedValues);
                applied.add(option.name());
            } else if (wantedValues.isSet(option) || !GENERATED.contains(option)) {
                needRestart.add(option.name());
            }
        }
        return new ReconfigurationPlan(
                options,
                EngineConfigFactory.of(options, self, transport, heapBytes),
                new Reconfiguration(applied, needRestart));
    }

    /** Returns the outcome, or throws if one of these keys could not be set after the change. */
    Reconfiguration outcomeWith(Map<String, String> keyValues) {
        keyValues.forEach(config::requireWritable);
        return outcome;
    }
}
