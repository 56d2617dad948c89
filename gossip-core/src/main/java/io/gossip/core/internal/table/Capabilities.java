/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.state.NodeState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The comma-separated words in {@link ReservedKeys#CAN}, to which each module adds its own. */
public final class Capabilities {
    public static final Member.Key<List<String>> KEY = new Member.Key<>(ReservedKeys.CAN, Capabilities::parse);

    private Capabilities() {}

    /** {@return the words in the state of a member} */
    public static List<String> of(NodeState node) {
        return parse(node.value(ReservedKeys.CAN).orElse(null));
    }

    /** {@return a value of the key with more words at its end} */
    public static Optional<String> with(Optional<String> value, String... words) {
        String others = value.orElse("");
        return Optional.of((others.isEmpty() ? "" : others + ",") + String.join(",", words));
    }

    private static List<String> parse(@Nullable String value) {
        return value == null || value.isEmpty() ? List.of() : List.of(value.split(",", -1));
    }
}
