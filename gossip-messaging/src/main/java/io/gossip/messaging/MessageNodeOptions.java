/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.eventbus.GossipOptions;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionTable;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A member that gossips and talks: both halves of its configuration. As JSON: {@code {"gossip":{…},"messaging":{…}}}, each
 * optional, as {@link GossipOptions} and {@link MessagingOptions} read them.
 *
 * @param gossip how it takes part in the cluster
 * @param messaging how it talks to others
 */
public record MessageNodeOptions(GossipOptions gossip, MessagingOptions messaging) {
    private static final OptionTable HALVES = new OptionTable();
    private static final Option<GossipOptions> GOSSIP = HALVES.live(
            "gossip",
            Form.object(GossipOptions::new, GossipOptions::toJson),
            new GossipOptions(),
            "how it takes part in the cluster");
    private static final Option<MessagingOptions> MESSAGING = HALVES.live(
            "messaging",
            Form.object(MessagingOptions::new, MessagingOptions::toJson),
            new MessagingOptions(),
            "how it talks to others");

    private static final int FIRST_PORT = 11_000;
    private static final int ADDRESSES_OF_A_GROUP = 10;
    private static final int LAST_GROUP = (65_535 - FIRST_PORT) / ADDRESSES_OF_A_GROUP - 1;

    public MessageNodeOptions {
        gossip = new GossipOptions(gossip);
        messaging = new MessagingOptions(messaging);
    }

    /** The defaults of both. */
    public MessageNodeOptions() {
        this(new GossipOptions(), new MessagingOptions());
    }

    /**
     * A member with the usual security files: {@link MessagingTls#DEFAULT}.
     *
     * @param nodeAddress where it takes messages, {@code host:port}
     * @param gossipAddress where it gossips, {@code host:port}
     * @param seedNodes whom to contact first, {@code host:port} each
     * @throws IllegalArgumentException naming the value that cannot be used
     */
    public MessageNodeOptions(String nodeAddress, String gossipAddress, String nodeId, List<String> seedNodes) {
        this(
                new GossipOptions()
                        .setNode(new GossipNodeOptions()
                                .setListenAddress(gossipAddress)
                                .setNodeId(nodeId)
                                .setSeedNodes(seedNodes)),
                new MessagingOptions().setListenAddress(nodeAddress).setTls(MessagingTls.DEFAULT));
    }

    /**
     * An address of its own for each member of each group on one machine: {@code 127.0.0.1}, and as port 11,000 + 10 ·
     * {@code group} + {@code index}. By custom a member takes messages at index 0 and gossips at index 1.
     *
     * @param group 0 to 5,452
     * @param index 0 to 9
     * @return {@code host:port}
     * @throws IllegalArgumentException if one of them is out of bounds
     */
    public static String makeAddress(int group, int index) {
        if (group < 0 || group > LAST_GROUP || index < 0 || index >= ADDRESSES_OF_A_GROUP) {
            throw new IllegalArgumentException("group must be 0 to " + LAST_GROUP + " and index 0 to "
                    + (ADDRESSES_OF_A_GROUP - 1) + ", were " + group + " and " + index);
        }
        return "127.0.0.1:" + (FIRST_PORT + group * ADDRESSES_OF_A_GROUP + index);
    }

    /**
     * Returns the address at which the member of a group accepts messages: {@code makeAddress(group, 0)}.
     *
     * @throws IllegalArgumentException if the group is not 0 to 5,452
     */
    public static String nodeAddress(int group) {
        return makeAddress(group, 0);
    }

    /**
     * Returns the address at which the member of a group gossips: {@code makeAddress(group, 1)}.
     *
     * @throws IllegalArgumentException if the group is not 0 to 5,452
     */
    public static String gossipAddress(int group) {
        return makeAddress(group, 1);
    }

    /**
     * Reads what {@link #toJson()} wrote; what is missing or null keeps its defaults.
     *
     * @return both halves
     * @throws IllegalArgumentException naming the field, for an unknown one or a bad value
     */
    public static MessageNodeOptions fromJson(JsonObject json) {
        OptionValues halves = new OptionValues(HALVES);
        halves.read(json);
        return new MessageNodeOptions(halves.get(GOSSIP), halves.get(MESSAGING));
    }

    /** {@return both halves as JSON} */
    public JsonObject toJson() {
        return new JsonObject().put("gossip", gossip.toJson()).put("messaging", messaging.toJson());
    }
}
