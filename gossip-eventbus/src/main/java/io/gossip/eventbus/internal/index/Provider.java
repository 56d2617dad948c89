/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.eventbus.ServiceProvider;
import io.gossip.transport.HostPort;
import java.util.List;
import java.util.Map;

/**
 * A provider that can be called.
 *
 * @param listed the provider as the public lookups return it
 * @param address the address to connect to, which is never a wildcard
 * @param shards empty if the service is not sharded
 * @param metadata sorted by key
 * @param paused whether it is a last resort, because its member is paused or its server is busy
 * @param near whether it is in the reader's zone
 */
public record Provider(
        ServiceProvider listed,
        HostPort address,
        List<Long> shards,
        boolean tls,
        Map<String, String> metadata,
        boolean paused,
        boolean near) {}
