/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.option.Option;
import io.gossip.config.internal.type.ScalarType;
import io.gossip.config.internal.value.OptionValueStore;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.stream.Collectors;

/** Gives a process the options of its node as an operator would, so that an application's own verticles read them unchanged. */
final class MemberVariables {
    private MemberVariables() {}

    /** Sets the variables for the next process of a host. */
    static void set(Host host, GossipNodeOptions options) {
        if (options.getSeedSource() != null || options.getLivenessPredicate() != null) {
            throw new IllegalStateException(
                    "Without a cluster manager, the members get their options as settings, which"
                            + " cannot hold a seed source or a liveness predicate. Pass it to the GossipVerticle instead");
        }
        OptionValueStore values = NodeSettings.of(options).values();
        List<Option<?>> changed = values.differences(new OptionValueStore(NodeOptionTable.OPTIONS));
        for (ConfigKey key : ConfigKeyCatalog.of(NodeOptionTable.OPTIONS).all()) {
            // An empty variable sets nothing, and replaces that of an earlier start.
            host.setVariable(key.variable(), changed.contains(key.option()) ? text(key.option(), values) : "");
        }
    }

    private static <T> String text(Option<T> option, OptionValueStore values) {
        T value = values.get(option);
        Object shown = option.form() instanceof ScalarType<T> type
                ? type.display(value)
                : option.form().write(value);
        return shown instanceof JsonArray items
                ? items.stream().map(Object::toString).collect(Collectors.joining(","))
                : shown.toString();
    }
}
