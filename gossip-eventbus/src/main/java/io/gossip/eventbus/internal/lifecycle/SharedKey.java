/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeLocal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A reserved key that several verticles on one node write, such as the application's and that of the admin server. It holds the latest
 * value that its writer has not withdrawn.
 *
 * <p><b>Threads:</b> call it on the node's context.
 */
public final class SharedKey {
    public static final SharedKey HTTP = new SharedKey(ReservedKeys.HTTP);
    public static final SharedKey MESSAGES = new SharedKey(ReservedKeys.MESSAGES);

    private final String key;
    private final NodeLocal<Map<ReconfigurableMember, String>> values = new NodeLocal<>(LinkedHashMap::new);

    private SharedKey(String key) {
        this.key = key;
    }

    /** Sets or withdraws one writer's value. */
    public void write(ClusterAccess access, ReconfigurableMember writer, Optional<String> value) {
        Map<ReconfigurableMember, String> byWriter =
                NodeInternals.of(writer.node()).local(values);
        if (value.isPresent()) {
            access.setReserved(key, value); // first, because it may be refused
            byWriter.remove(writer);
            byWriter.put(writer, value.get());
        } else if (byWriter.remove(writer) != null) {
            access.setReserved(key, byWriter.values().stream().reduce((earlier, later) -> later));
        }
    }
}
