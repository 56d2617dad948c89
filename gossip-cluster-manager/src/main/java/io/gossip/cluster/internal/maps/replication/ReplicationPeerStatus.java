/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import io.gossip.cluster.internal.maps.store.ReplicationHashFunctions;
import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.identity.NodeIdentity;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Another member's role in map replication, according to its gossip keys. This class also defines the format of those
 * keys.
 */
public final class ReplicationPeerStatus {
    /** The protocol version, the peer port (0 for none) and, with signed state, a public key for the connections. */
    public static final String ENDPOINT_KEY = EventBusReservedKeys.NODE + "-maps";

    /** The members that the writer cannot reach over TCP. */
    public static final String UNREACHABLE_KEY = EventBusReservedKeys.NODE + "-unreachable";

    /**
     * The number of entries that did not fit into gossip, a hash of the members that the writer saw when it determined
     * its share of the entries, and the members for which it published that share.
     */
    public static final String PUBLISHED_KEY = EventBusReservedKeys.NODE + "-published";

    private static final String PROTOCOL_VERSION = "1";

    /** A later version lists the earlier ones that it still speaks, separated by commas. */
    private static final Pattern ENDPOINT =
            Pattern.compile("(?:[0-9]+,){0,16}1(?:,[0-9]+){0,16} ([0-9]{1,5})(?: ([A-Za-z0-9+/=]{1,200}))?");

    private static final int MAX_PORT = 65_535;
    private static final int NO_ENDPOINT = -1;

    private final NodeIdentity identity;
    private boolean isLive;
    private boolean wasLive;
    private long changedAtMillis;
    private boolean isOnBus;
    private int port = NO_ENDPOINT;
    private @Nullable String publicKey;
    private Set<String> unreachable = Set.of();
    private Set<String> publishedFor = Set.of();
    private boolean hasOmittedEntries;

    public ReplicationPeerStatus(NodeIdentity identity, long nowMillis) {
        this.identity = identity;
        this.changedAtMillis = nowMillis;
    }

    public static String endpointValue(int port, @Nullable String publicKey) {
        return PROTOCOL_VERSION + " " + port + (publicKey == null ? "" : " " + publicKey);
    }

    public static String unreachableValue(Collection<NodeIdentity> members) {
        return members.stream().map(ReplicationPeerStatus::hash).sorted().collect(Collectors.joining(" "));
    }

    public static String publishedValue(long omitted, Collection<NodeIdentity> view, Collection<NodeIdentity> readers) {
        return omitted + " " + viewHash(view) + " " + unreachableValue(readers);
    }

    private static String viewHash(Collection<NodeIdentity> view) {
        return Long.toHexString(ReplicationHashFunctions.add(0, unreachableValue(view)));
    }

    /** Hashes keep the lists short in a large cluster. */
    private static String hash(NodeIdentity member) {
        return Long.toHexString(ReplicationHashFunctions.add(member.generation(), member.nodeId()));
    }

    /** Applies a change of one of the member's keys; {@return whether the key is one that matters here} */
    public boolean keyChanged(String key, @Nullable String value) {
        switch (key) {
            case EventBusReservedKeys.NODE -> isOnBus = value != null;
            case ENDPOINT_KEY -> readEndpoint(value);
            case UNREACHABLE_KEY -> unreachable = words(value);
            case PUBLISHED_KEY -> {
                publishedFor = words(value);
                hasOmittedEntries = value != null && !value.startsWith("0 ");
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void readEndpoint(@Nullable String value) {
        Matcher endpoint = ENDPOINT.matcher(value == null ? "" : value);
        boolean isValid = endpoint.matches() && Integer.parseInt(endpoint.group(1)) <= MAX_PORT;
        port = isValid ? Integer.parseInt(endpoint.group(1)) : NO_ENDPOINT;
        publicKey = isValid ? endpoint.group(2) : null;
    }

    private static Set<String> words(@Nullable String value) {
        return value == null ? Set.of() : Set.copyOf(Arrays.asList(value.split(" ", -1)));
    }

    /** Forgets all keys, as when the member's signer is no longer trusted. */
    public void clearKeys() {
        for (String key : Set.of(EventBusReservedKeys.NODE, ENDPOINT_KEY, UNREACHABLE_KEY, PUBLISHED_KEY)) {
            keyChanged(key, null);
        }
    }

    public void setLive(boolean live, long nowMillis) {
        changedAtMillis = live == isLive ? changedAtMillis : nowMillis;
        isLive = live;
        wasLive |= live;
    }

    public NodeIdentity identity() {
        return identity;
    }

    public boolean isLive() {
        return isLive;
    }

    /** {@return whether this member has ever seen the other one live} */
    public boolean wasLive() {
        return wasLive;
    }

    /** {@return when the member was first listed, or last became live or dead} */
    public long changedAtMillis() {
        return changedAtMillis;
    }

    /** {@return whether the member is live and has a cluster manager} */
    public boolean isPresent() {
        return isLive && isOnBus;
    }

    /** {@return whether the member speaks the replication protocol; it announces that before it joins the bus} */
    public boolean replicates() {
        return port != NO_ENDPOINT;
    }

    /** {@return the member's peer port; not above 0 if it has none} */
    public int port() {
        return port;
    }

    public @Nullable String publicKey() {
        return publicKey;
    }

    public boolean cannotReach(NodeIdentity other) {
        return unreachable.contains(hash(other));
    }

    /** {@return whether the member has published its share for a reader; shares add up only if the views are equal} */
    public boolean hasPublishedFor(NodeIdentity reader, Collection<NodeIdentity> view) {
        return publishedFor.contains(hash(reader)) && publishedFor.contains(viewHash(view));
    }

    public boolean hasOmittedEntries() {
        return hasOmittedEntries;
    }
}
