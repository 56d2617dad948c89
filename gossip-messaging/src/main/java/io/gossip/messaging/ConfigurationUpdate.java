/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import java.util.List;

/**
 * The result of a configuration update. Each option is named by its path in the JSON form of
 * {@link MessageNodeOptions}, such as {@code messaging.proxies}.
 *
 * @param applied the changed options that are now in effect, sorted
 * @param needRestart the changed options that require a restart, sorted; they keep their previous values
 */
public record ConfigurationUpdate(List<String> applied, List<String> needRestart) {
    public ConfigurationUpdate {
        applied = applied.stream().sorted().toList();
        needRestart = needRestart.stream().sorted().toList();
    }
}
