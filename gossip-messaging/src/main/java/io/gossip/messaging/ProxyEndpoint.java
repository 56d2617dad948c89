/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.FrameCodec;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.frame.Role;
import io.gossip.messaging.internal.connection.Connection;
import io.gossip.messaging.internal.connection.Link;
import io.gossip.messaging.internal.metrics.Count;
import io.gossip.messaging.internal.metrics.Meters;
import io.gossip.messaging.internal.peers.Contact;
import io.gossip.messaging.internal.peers.ProxySwitch;
import io.gossip.messaging.internal.peers.Routes;
import io.gossip.transport.HostPort;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.option.Option;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A proxy at work: passes frames on between those connected here. It keeps nothing: who sent a message sends it again. */
final class ProxyEndpoint extends Endpoint {
    private static final Logger LOG = Loggers.of(ProxyEndpoint.class);

    private final Map<HostPort, Link> links = new HashMap<>();
    private @Nullable Map<PeerId, Connection> connected; // put together when first asked for; null after each change
    private volatile long mostWaitingBytes;

    ProxyEndpoint(Place place, MessagingOptions options, Metering metering) {
        super(place, withoutProxies(options), metering, true);
    }

    // Who passes on for others uses no proxy itself.
    private static MessagingOptions withoutProxies(MessagingOptions options) {
        return new MessagingOptions(options).setProxies(List.of()).setSubscribe(null);
    }

    @Override
    void opened(@Nullable Meters meters) {
        addresses.opened(address(), self); // other names of this proxy lead here as well
    }

    @Override
    void ended(String reason) {
        links.values().forEach(link -> link.close(reason));
        links.clear();
    }

    @Override
    Future<Reconfiguration> update(MessagingOptions wanted) {
        return super.update(withoutProxies(wanted));
    }

    @Override
    void reconfigured(List<Option<?>> changed, boolean isTrustChanged) {
        if (isTrustChanged) {
            List.copyOf(links.values()).forEach(Link::reconsider);
        }
    }

    /** What was counted so far; from any thread. */
    ProxyStatistics statistics() {
        return new ProxyStatistics(
                picture().liveMembers().size(),
                counters.sum(Count.FORWARDED),
                counters.sum(Count.DROPPED),
                counters.sum(Count.CONNECTIONS_CUT),
                mostWaitingBytes);
    }

    @Override
    void follow(boolean othersAreThere) {
        route();
    }

    @Override
    void route() {
        connected = null;
        addresses.retain(directory()::isNamed);
        Set<HostPort> wanted = Routes.ofProxy(address(), directory().live().values(), addresses)
                .standing();
        links.entrySet().removeIf(entry -> {
            boolean unwanted = !wanted.contains(entry.getKey());
            if (unwanted) {
                entry.getValue().close("no longer needed");
            }
            return unwanted;
        });
        wanted.forEach(to -> links.computeIfAbsent(to, this::link).want());
    }

    @Override
    void received(Connection connection, Frame.Data data) {
        passOn(connection, data, data.passedOn(), data.payload().length());
    }

    @Override
    void received(Connection connection, Frame.Ack ack) {
        passOn(connection, ack, ack.passedOn(), 0);
    }

    private void passOn(Connection from, Frame frame, Frame passedOn, int payloadBytes) {
        Map<PeerId, Connection> others = connections();
        List<PeerId> next = ProxySwitch.next(
                frame, from.peer(), role(from.peer(), from), others.keySet(), peer -> role(peer, others.get(peer)));
        if (next.isEmpty()) {
            return;
        }
        Buffer bytes = FrameCodec.encode(passedOn);
        for (PeerId peer : next) {
            // What is too large for one would end the connection with it, and take with it what is for others.
            if (payloadBytes <= directory().maxPayloadBytes(peer)) {
                LOG.log(Level.DEBUG, () -> frame + " of " + from.peer() + " goes on to " + peer);
                passOn(bytes, Objects.requireNonNull(others.get(peer)));
            } else {
                counters.increment(Count.DROPPED);
            }
        }
    }

    // Its sender keeps a message until it is confirmed, and a slow reader must not make the proxy keep it as well.
    private void passOn(Buffer bytes, Connection to) {
        long waiting = to.waitingBytes() + bytes.length();
        if (waiting > bytes.length() && waiting > limits().maxUnconfirmedBytes()) {
            counters.increment(Count.DROPPED);
            counters.increment(Count.CONNECTIONS_CUT);
            connected = null;
            to.close("too much waits here to be read");
        } else {
            counters.increment(Count.FORWARDED);
            if (waiting > mostWaitingBytes) {
                mostWaitingBytes = waiting;
            }
            to.send(bytes);
        }
    }

    // Of two connections with another proxy, the one that this proxy made.
    private Map<PeerId, Connection> connections() {
        Map<PeerId, Connection> known = connected;
        if (known == null) {
            known = new HashMap<>(server.connections());
            for (Link link : links.values()) {
                Connection open = link.open();
                if (open != null && !open.isClosed()) {
                    known.put(open.peer(), open);
                }
            }
            known.values().removeIf(Connection::isClosed);
            connected = known;
        }
        return known;
    }

    // What it is follows from the cluster, not from what it says; only whether it subscribes is its own to say.
    private Role role(PeerId peer, @Nullable Connection connection) {
        Contact known = directory().live().get(peer);
        if (known != null && known.says().isProxy()) {
            return Role.PROXY;
        }
        return connection != null && connection.hello().role() == Role.SUBSCRIBER ? Role.SUBSCRIBER : Role.MEMBER;
    }

    @Override
    public @Nullable String objection(Link link, Connection connection) {
        if (connection.peer().equals(self)) {
            addresses.answered(link.address(), self);
            reroute();
        }
        return objection(connection);
    }

    @Override
    public void opened(Link link, Connection connection) {
        connected = null;
        super.opened(link, connection);
    }

    @Override
    public void failed(Link link, String reason) {
        connected = null;
        super.failed(link, reason);
    }

    @Override
    public void entered(Connection connection) {
        connected = null;
    }

    @Override
    public void left(Connection connection) {
        connected = null;
    }

    @Override
    public void writable(Link link) {}
}
