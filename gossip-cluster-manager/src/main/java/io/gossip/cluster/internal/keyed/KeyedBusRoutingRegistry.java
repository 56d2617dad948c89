/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.keyed;

import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The routing tables of all keyed buses in the cluster. They follow the registrations of the addresses {@code
 * gossip.keyed/NAME}, whose sequence numbers are the numbers of the consumers. Tables are kept for unused names too, so a
 * new {@code KeyedBus} can route at once.
 *
 * <p><b>Threads:</b> updated on the context of the node, and read from any thread.
 */
public final class KeyedBusRoutingRegistry implements RegistrationListener {
    private static final String OWNERS_PREFIX = "gossip.keyed/";

    private final Map<String, KeyedConsumerRoutingTable> tablesByName = new ConcurrentHashMap<>();
    private final Map<String, SenderSideConsumerHandle> targetsByAddress = new ConcurrentHashMap<>();
    private final Consumer<String> onChange;

    KeyedBusRoutingRegistry(Consumer<String> onChange) {
        this.onChange = onChange;
    }

    /** {@return the address whose registrations list the consumers that own keys} */
    public static String ownersAddress(String name) {
        return OWNERS_PREFIX + name;
    }

    /** {@return the address of one consumer, given the name of its member on the bus} */
    public static String consumerAddress(String name, String member, long number) {
        return "gossip.keyed-consumer/" + member + "/" + number + "/" + name;
    }

    /** {@return the current table of a keyed bus, which may be empty} */
    public KeyedConsumerRoutingTable table(String name) {
        return tablesByName.getOrDefault(name, KeyedConsumerRoutingTable.EMPTY);
    }

    /** {@return whether this member still routes keys to a consumer or has messages in flight to it} */
    boolean uses(String consumerAddress) {
        return targetsByAddress.containsKey(consumerAddress);
    }

    @Override
    public boolean wantsUpdatesFor(String address) {
        return address.startsWith(OWNERS_PREFIX);
    }

    @Override
    public void registrationsUpdated(RegistrationUpdateEvent event) {
        String name = event.address().substring(OWNERS_PREFIX.length());
        List<SenderSideConsumerHandle> targets = new ArrayList<>();
        event.registrations().stream()
                .filter(registration -> !registration.localOnly())
                .distinct()
                .forEach(registration -> targets.add(retain(name, registration)));
        KeyedConsumerRoutingTable previous = table(name);
        KeyedConsumerRoutingTable next = new KeyedConsumerRoutingTable(targets);
        if (targets.isEmpty()) {
            tablesByName.remove(name);
        } else {
            tablesByName.put(name, next);
        }
        previous.targets().forEach(SenderSideConsumerHandle::release);
        if (!next.targets().equals(previous.targets())) {
            onChange.accept(name);
        }
    }

    private SenderSideConsumerHandle retain(String name, RegistrationInfo registration) {
        String member = registration.nodeId();
        String address = consumerAddress(name, member, registration.seq());
        SenderSideConsumerHandle known = targetsByAddress.get(address);
        if (known != null && known.retain()) {
            return known;
        }
        String nodeId = member.substring(0, member.lastIndexOf('@')); // so that a restarted member gets its keys back
        SenderSideConsumerHandle added = new SenderSideConsumerHandle(
                nodeId, registration.seq(), address, unused -> targetsByAddress.remove(address, unused));
        targetsByAddress.put(address, added);
        return added;
    }
}
