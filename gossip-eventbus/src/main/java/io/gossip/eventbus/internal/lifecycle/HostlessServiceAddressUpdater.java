/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.transport.GossipNode;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the address of a service that has no explicit host: the member's HTTP address, or its gossip address while it does
 * not serve HTTP. When that address changes, this class rewrites the service key.
 *
 * <p><b>Threads:</b> confined to the node's context.
 */
public final class HostlessServiceAddressUpdater {
    /** The name under which the address is persisted for the next start. No configured key can have it. */
    private static final String PERSISTED_KEY = ReservedKeys.PREFIX + "service-host";

    private final String gossipAddress;
    private final String persistedAddress;
    private final boolean staysAtHttp;
    private String current;
    private boolean isExplicit;
    private volatile boolean servesHttp;

    /**
     * Creates the address for a member that has just started.
     *
     * @param persisted the node's {@link GossipNode#formerConfiguration}. If the member crashed while it served HTTP,
     *     its persisted service still has the old HTTP address
     * @param staysAtHttp whether the service keeps its HTTP address when HTTP stops, because the member stops next
     */
    public HostlessServiceAddressUpdater(
            GossipAddress gossipAddress, Map<String, String> persisted, boolean staysAtHttp) {
        this.staysAtHttp = staysAtHttp;
        this.gossipAddress = gossipAddress.toString();
        persistedAddress = persisted.getOrDefault(PERSISTED_KEY, this.gossipAddress);
        current = this.gossipAddress;
    }

    /** {@return the configuration to persist when the member serves HTTP at an address, or stops serving it} */
    public Map<String, @Nullable String> toPersist(Optional<HttpAddress> address) {
        return staysAtHttp && address.isEmpty() ? Map.of() : Map.of(PERSISTED_KEY, hostOf(address));
    }

    private String hostOf(Optional<HttpAddress> address) {
        return address.map(http -> http.address().toString()).orElse(gossipAddress);
    }

    /** {@return the current address for a service without an explicit host} */
    public String current() {
        return current;
    }

    /** {@return whether the member has announced an HTTP address through this verticle} It can be called from any thread. */
    public boolean servesHttp() {
        return servesHttp;
    }

    /** Records whether the service has an explicit host, which is never rewritten. */
    public void setExplicit(boolean value) {
        isExplicit = value;
    }

    /**
     * Updates the service key after the configured offer was written, which has the gossip address if it has no host.
     */
    public void onOfferWritten(ClusterAccess access, @Nullable ServiceOffer offer) {
        isExplicit = offer != null && offer.host() != null;
        replaceHost(access, persistedAddress);
        replaceHost(access, gossipAddress);
    }

    /** Updates the service key when the member starts or stops serving HTTP. */
    public void onHttpAddressChanged(ClusterAccess access, Optional<HttpAddress> address) {
        servesHttp = address.isPresent();
        if (staysAtHttp && address.isEmpty()) {
            return;
        }
        String before = current;
        current = hostOf(address);
        replaceHost(access, before);
    }

    private void replaceHost(ClusterAccess access, String before) {
        if (isExplicit || before.equals(current)) {
            return;
        }
        access.get(ServiceInfo.KEY)
                .flatMap(ServiceInfo::parse)
                .filter(service -> service.host().equals(before))
                .map(service -> new ServiceInfo(service.type(), service.sharded(), service.shard(), current))
                .ifPresent(
                        service -> access.set(ServiceInfo.KEY, service.toJson().encode()));
    }
}
