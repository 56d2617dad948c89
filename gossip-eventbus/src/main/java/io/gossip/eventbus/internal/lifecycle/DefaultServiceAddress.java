/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.transport.GossipNode;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where this member's service answers as long as nobody says otherwise: where the member serves HTTP, or, while it does not,
 * where it gossips. Confined.
 */
public final class DefaultServiceAddress {
    /** A name that no configured key has, for what the next start finds. */
    private static final String NOTE = ReservedKeys.PREFIX + "service-host";

    private final String gossip;
    private final String former;
    private final boolean staysAtHttp;
    private String usual;
    private boolean isTold;

    /**
     * Where the service of a member answers that has just started.
     *
     * @param formerly what its node remembers from before, see {@link GossipNode#formerConfiguration}: a member that was
     *     killed while it served HTTP elsewhere has a service that still says so
     * @param staysAtHttp whether the service keeps its HTTP address when HTTP stops, because the member stops next
     */
    public DefaultServiceAddress(GossipAddress gossip, Map<String, String> formerly, boolean staysAtHttp) {
        this.staysAtHttp = staysAtHttp;
        this.gossip = gossip.toString();
        former = formerly.getOrDefault(NOTE, this.gossip);
        usual = this.gossip;
    }

    /** {@return what the node is to remember when the member serves HTTP at an address, or nowhere} */
    public Map<String, @Nullable String> noted(Optional<HttpAddress> address) {
        return staysAtHttp && address.isEmpty() ? Map.of() : Map.of(NOTE, hostOf(address));
    }

    private String hostOf(Optional<HttpAddress> address) {
        return address.map(http -> http.address().toString()).orElse(gossip);
    }

    /** {@return the host of a service of which none is told} */
    public String usual() {
        return usual;
    }

    /** Takes note of whether the host of the service was told, so that it stays. */
    public void told(boolean value) {
        isTold = value;
    }

    /** What is configured was written, with the gossip address if its host is not told. */
    public void configured(ClusterAccess access, @Nullable ServiceOffer offer) {
        isTold = offer != null && offer.host() != null;
        move(access, former);
        move(access, gossip);
    }

    /** The member serves HTTP at an address from now on, or nowhere. */
    public void servesHttp(ClusterAccess access, Optional<HttpAddress> address) {
        if (staysAtHttp && address.isEmpty()) {
            return;
        }
        String before = usual;
        usual = hostOf(address);
        move(access, before);
    }

    private void move(ClusterAccess access, String before) {
        if (isTold || before.equals(usual)) {
            return;
        }
        access.get(ServiceInfo.KEY)
                .flatMap(ServiceInfo::parse)
                .filter(service -> service.host().equals(before))
                .map(service -> new ServiceInfo(service.type(), service.sharded(), service.shard(), usual))
                .ifPresent(
                        service -> access.set(ServiceInfo.KEY, service.toJson().encode()));
    }
}
