/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import static io.gossip.transport.internal.option.NodeOptionTable.ADVERTISE_ADDRESS;
import static io.gossip.transport.internal.option.NodeOptionTable.CONSISTENT_DATA_DIR;
import static io.gossip.transport.internal.option.NodeOptionTable.EXPECTED_MEMBERS;
import static io.gossip.transport.internal.option.NodeOptionTable.MAX_STATE_BYTES;
import static io.gossip.transport.internal.option.NodeOptionTable.PLAIN;
import static io.gossip.transport.internal.option.NodeOptionTable.QUORUM_RECOVERY;
import static io.gossip.transport.internal.option.NodeOptionTable.SECRET_FILE;

import io.gossip.config.internal.option.OptionException;
import io.gossip.config.internal.value.OptionValueStore;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.QuorumRecovery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state behind one {@code GossipNodeOptions}. Unlike the getters of the options, it tells whether a value was set.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class NodeSettings {
    private static final int STATE_HEAP_DIVISOR = 4;

    /** The superclass of the options. It keeps their settings, which applications cannot reach, because this package is not API. */
    public abstract static class Holder {
        private final NodeSettings settings;

        protected Holder(NodeSettings settings) {
            this.settings = settings;
        }
    }

    private final OptionValueStore values;
    private @Nullable List<String> chosenAddresses;
    private boolean hasSecretVariable;
    private DeploymentSettings deployment = DeploymentSettings.NONE;

    /** Creates settings in which nothing is set. */
    public NodeSettings() {
        values = new OptionValueStore(NodeOptionTable.OPTIONS);
    }

    /** Creates a copy. */
    public NodeSettings(NodeSettings other) {
        values = new OptionValueStore(other.values);
        chosenAddresses = other.chosenAddresses;
        hasSecretVariable = other.hasSecretVariable;
        deployment = other.deployment;
    }

    /** {@return the settings behind these options, which change with them} */
    public static NodeSettings of(Holder options) {
        return options.settings;
    }

    public OptionValueStore values() {
        return values;
    }

    /** {@return the advertised address, or null if none is set} */
    public @Nullable String advertiseAddress() {
        return values.find(ADVERTISE_ADDRESS);
    }

    /** {@return the listen address and the advertised address of a running node that chose one of them itself; otherwise null} */
    public @Nullable List<String> chosenAddresses() {
        return chosenAddresses;
    }

    public void setChosenAddresses(@Nullable List<String> addresses) {
        chosenAddresses = addresses;
    }

    /** {@return whether the member's process has {@code GOSSIP_SECRET}} The options never hold its value. */
    public boolean hasSecretVariable() {
        return hasSecretVariable;
    }

    public void setSecretVariable(boolean isSet) {
        hasSecretVariable = isSet;
    }

    /** {@return the settings in the deployment configuration of the node's verticle} The node checks its options against them. */
    public DeploymentSettings deployment() {
        return deployment;
    }

    public void setDeployment(DeploymentSettings value) {
        deployment = value;
    }

    /** {@return whether the member has a secret, from a file or from the variable} */
    public boolean hasSecret() {
        return hasSecretVariable || values.find(SECRET_FILE) != null;
    }

    /** {@return whether the initial interval was set explicitly, even if to its default} */
    public boolean setsInitialInterval() {
        return values.isSet(NodeOptionTable.INITIAL_INTERVAL);
    }

    /** {@return the limit of the gossip state with a heap of this size} */
    public long maxStateBytes(long heapBytes) {
        Long set = values.find(MAX_STATE_BYTES);
        return set != null
                ? set
                : Math.max(
                        NodeOptionTable.MIN_STATE_BYTES,
                        Math.min(NodeOptionTable.DEFAULT_MAX_STATE_BYTES, heapBytes / STATE_HEAP_DIVISOR));
    }

    /** Rejects a policy that encrypts without a secret, because the user may wrongly assume that traffic is protected. */
    public void checkPlaintextPolicy() {
        OptionException.unless(
                hasSecret() || !values.isSet(PLAIN) || values.find(PLAIN) == PlainDatagrams.SEND,
                "plain",
                "needs a secretFile, because without one no traffic is encrypted; set secret-file or GOSSIP_SECRET, or plain=send for an open cluster");
    }

    /** Rejects a directory that would not make the consistent data durable. */
    public void checkDurability() {
        if (values.find(CONSISTENT_DATA_DIR) != null) {
            OptionException.unless(
                    values.find(EXPECTED_MEMBERS) != null,
                    "consistentDataDir",
                    "needs expectedMembers, because without it there is no consistent data; set expected-members");
            OptionException.unless(
                    values.get(QUORUM_RECOVERY) != QuorumRecovery.AVAILABLE,
                    "consistentDataDir",
                    "cannot be combined with quorum-recovery=available, because the first members to start could"
                            + " replace the stored data with an empty group; remove quorum-recovery");
        }
    }
}
