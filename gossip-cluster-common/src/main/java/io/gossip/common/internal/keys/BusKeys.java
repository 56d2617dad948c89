/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.keys;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.identity.NodeIdentity;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The reserved keys of members on the event bus, and how their values are written. */
public final class BusKeys {
    /** Where the bus reaches a member, as JSON; {@code {}} from its join until that is known. */
    public static final String NODE = ReservedKeys.BUS;

    /** Before an address: the sequence numbers of its consumers here. */
    public static final String CONSUMERS = NODE + "/";

    /** Whom a member has seen join: how many are on the bus, then a word for each newcomer. */
    public static final String WELCOME = NODE + "-welcome";

    /** Before the name of another member: how often that one came back after it was taken for dead. */
    public static final String MISSED = NODE + "-missed/";

    /** There when a member's Vert.x is closing: messages should go to others. */
    public static final String CLOSING = NODE + "-closing";

    private static final int MAX_CONSUMERS = 1_000_000;

    private BusKeys() {}

    /** {@return the name of a member on the bus: a restart is another member, so nothing stale is ever revived} */
    public static String nodeId(NodeIdentity member) {
        return member.nodeId() + "@" + Long.toUnsignedString(member.generation());
    }

    public static String write(NodeInfo info) {
        JsonObject json = new JsonObject().put("host", info.host()).put("port", info.port());
        return (info.metadata() == null ? json : json.put("metadata", info.metadata())).encode();
    }

    /** {@return where the bus reaches the member; empty if it does not say, or not so that it can be read} */
    public static Optional<NodeInfo> readNode(String value) {
        try {
            JsonObject json = new JsonObject(value);
            String host = json.getString("host");
            Integer port = json.getInteger("port");
            return host == null || port == null
                    ? Optional.empty()
                    : Optional.of(new NodeInfo(host, port, json.getJsonObject("metadata")));
        } catch (DecodeException | ClassCastException strange) {
            return Optional.empty();
        }
    }

    /** {@return the numbers in ascending order, runs of them as {@code first-last}: a thousand consumers take few bytes} */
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

    /** {@return the numbers; none if the text is strange, or stands for more than any member can have} */
    public static List<Long> readNumbers(String text) {
        List<Long> numbers = new ArrayList<>();
        for (Run run : runs(text)) {
            for (int i = 0; i < run.length(); i++) {
                numbers.add(run.first + i);
            }
        }
        return List.copyOf(numbers);
    }

    /** {@return how many numbers {@link #readNumbers} would read} */
    public static int countNumbers(String text) {
        return runs(text).stream().mapToInt(Run::length).sum();
    }

    private record Run(long first, long last) {
        int length() {
            return (int) (last - first + 1);
        }
    }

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
        } catch (NumberFormatException strange) {
            return List.of();
        }
    }
}
