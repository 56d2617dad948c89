/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.keys;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Member;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The reserved keys that a member of the clustered event bus publishes, and the format of their values. */
public final class EventBusReservedKeys {
    /** The word in {@code gossip:can} of a cluster manager that works with lite members. */
    public static final String LITE_CAPABILITY = "lite-members";

    /** The word in {@code gossip:can} of a cluster manager whose {@code send} and {@code request} obey {@link #UNREADY}. */
    public static final String UNREADY_CAPABILITY = "bus-offers";

    /** The event bus address of a member, as JSON. The value is {@code {}} from the join until the address is known. */
    public static final String NODE = ReservedKeys.BUS;

    /** Replaces {@link #NODE} at a lite member. */
    public static final String LITE_NODE = ReservedKeys.BUS_LITE;

    /** The prefix of one key per event bus address. The value lists the sequence numbers of the member's consumers. */
    public static final String CONSUMERS = NODE + "/";

    /**
     * The acknowledgement of joining members: the number of data members on the bus, a hash for each joining member, and
     * the number of lite members if there are any.
     */
    public static final String JOIN_ACKNOWLEDGEMENT = NODE + "-welcome";

    /**
     * The prefix of one key per member that became live again after it was declared dead. The value counts how often
     * that happened. A change asks that member to replace its event bus connection.
     */
    public static final String RECONNECT_PREFIX = NODE + "-missed/";

    /** Present while a member's Vert.x instance is closing, so that senders prefer the consumers of other members. */
    public static final String CLOSING = Member.CLOSING;

    /**
     * The prefix of one key per offered address whose offer is not ready, so that senders prefer the consumers of other members. The
     * value is {@link #BUSY}, or else the offer is not listed.
     */
    public static final String UNREADY = NODE + "-unready/";

    /** The value of {@link #UNREADY} while the offer is listed as a last resort. */
    public static final String BUSY = "busy";

    private static final int MAX_CONSUMERS = 1_000_000;

    private EventBusReservedKeys() {}

    /** {@return the key in which a member announces its event bus address} */
    public static String nodeKey(Member member) {
        return member.isLite() ? LITE_NODE : NODE;
    }

    public static boolean isNodeKey(String key) {
        return key.equals(NODE) || key.equals(LITE_NODE);
    }

    /**
     * Returns the Vert.x node id of a member. It includes the generation, so a restarted member never inherits stale
     * registrations.
     */
    public static String nodeId(NodeIdentity member) {
        return member.nodeId() + "@" + Long.toUnsignedString(member.generation());
    }

    public static String write(NodeInfo info) {
        JsonObject json = new JsonObject().put("host", info.host()).put("port", info.port());
        return (info.metadata() == null ? json : json.put("metadata", info.metadata())).encode();
    }

    /** {@return the event bus address in a value of {@link #NODE}; empty if it is missing or malformed} */
    public static Optional<NodeInfo> readNode(String value) {
        try {
            JsonObject json = new JsonObject(value);
            String host = json.getString("host");
            Integer port = json.getInteger("port");
            return host == null || port == null
                    ? Optional.empty()
                    : Optional.of(new NodeInfo(host, port, json.getJsonObject("metadata")));
        } catch (DecodeException | ClassCastException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Formats ascending numbers. Consecutive numbers are written as {@code first-last}, so a thousand consumers take
     * only a few bytes.
     */
    public static String writeNumbers(List<Long> ascending) {
        StringBuilder text = new StringBuilder();
        for (int first = 0; first < ascending.size(); ) {
            int last = first;
            while (last + 1 < ascending.size() && ascending.get(last + 1) == ascending.get(last) + 1) {
                last++;
            }
            text.append(text.isEmpty() ? "" : ",").append(ascending.get(first));
            if (last > first) {
                text.append('-').append(ascending.get(last));
            }
            first = last + 1;
        }
        return text.toString();
    }

    /** {@return the numbers in a text; none if it is malformed or lists more consumers than a member can have} */
    public static List<Long> readNumbers(String text) {
        List<Long> numbers = new ArrayList<>();
        for (Run run : runs(text)) {
            for (int i = 0; i < run.length(); i++) {
                numbers.add(run.first + i);
            }
        }
        return List.copyOf(numbers);
    }

    /** {@return how many numbers {@link #readNumbers} would return, without creating them} */
    public static int countNumbers(String text) {
        return runs(text).stream().mapToInt(Run::length).sum();
    }

    private record Run(long first, long last) {
        int length() {
            return (int) (last - first + 1);
        }
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read the result
    private static List<Run> runs(String text) {
        List<Run> runs = new ArrayList<>();
        int count = 0;
        try {
            for (String run : text.split(",", -1)) {
                int dash = run.indexOf('-', 1);
                long first = Long.parseLong(dash < 0 ? run : run.substring(0, dash));
                long last = dash < 0 ? first : Long.parseLong(run.substring(dash + 1));
                if (last < first || Long.compareUnsigned(last - first, MAX_CONSUMERS - count) >= 0) {
                    return List.of();
                }
                runs.add(new Run(first, last));
                count += (int) (last - first + 1);
            }
            return runs;
        } catch (NumberFormatException malformed) {
            return List.of();
        }
    }
}
