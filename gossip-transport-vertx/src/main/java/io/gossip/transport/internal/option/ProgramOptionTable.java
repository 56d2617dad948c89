/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import static io.gossip.config.internal.option.ConfigKeyMetadata.Scope.PROGRAM;
import static io.gossip.config.internal.option.ConfigKeyMetadata.Topic.DIAGNOSTICS;
import static io.gossip.config.internal.option.ConfigKeyMetadata.Topic.GOSSIP;
import static io.gossip.config.internal.option.ConfigKeyMetadata.Topic.STATE;

import io.gossip.config.internal.option.Form;
import io.gossip.config.internal.option.Option;
import io.gossip.config.internal.option.OptionTable;
import io.gossip.config.internal.type.AddressType;
import io.gossip.config.internal.type.IntegerQuantityType;
import io.gossip.config.internal.type.MapOptionType;
import io.gossip.config.internal.type.PathType;
import io.gossip.config.internal.type.TextType;
import io.gossip.transport.HostPort;
import java.util.Map;

/** The settings that only the {@code gossip} program has. It translates them into the options of the libraries. */
public final class ProgramOptionTable {
    private static final Form<String> ADDRESS = new AddressType(HostPort::parse);

    public static final OptionTable OPTIONS = new OptionTable();

    public static final Option<Integer> INTERVAL_MILLIS = OPTIONS.define(GOSSIP, "intervalMs", Form.whole(1, 3_600_000))
            .scopes(PROGRAM)
            .flagAlias("--interval_ms")
            .alternativeTo("gossip-interval")
            .defaultText("see --gossip-interval")
            .description("The gossip interval in milliseconds. Set either this or `gossip-interval`.")
            .live();

    public static final Option<String> SERVICE = OPTIONS.define(STATE, "service", TextType.ANY)
            .scopes(PROGRAM)
            .placeholder("NAME")
            .defaultText("api_gateway for a member on the loopback that has no offer, and otherwise none")
            .description("The type of the service that this member offers, or `none`.")
            .guidance(
                    "The built-in types are `analytics`, `data_processor`, `searcher` and `storage`, which have shards, "
                            + "and `api_gateway` and `load_balancer`.")
            .live();

    public static final Option<Long> SHARD = OPTIONS.define(
                    STATE,
                    "shard",
                    new IntegerQuantityType<Long>(IntegerQuantityType.Unit.NONE, 0, Long.MAX_VALUE, number -> number))
            .scopes(PROGRAM)
            .defaultValue(0L)
            .description("The shard of the service. It must be 0 for a type without shards.")
            .live();

    public static final Option<String> SERVICE_HOST = OPTIONS.define(STATE, "serviceHost", ADDRESS)
            .scopes(PROGRAM)
            .defaultText("the advertised HTTP address")
            .description("The address at which clients reach the service.")
            .live();

    public static final Option<Map<String, Boolean>> SERVICE_TYPES = OPTIONS.define(
                    STATE, "serviceTypes", new MapOptionType<>(Form.truth()))
            .key("service-type")
            .scopes(PROGRAM)
            .placeholder("NAME=SHARDED")
            .defaultValue(Map.of())
            .description("An additional service type, and whether it has shards (`true` or `false`).")
            .fixed();

    public static final Option<Map<String, String>> OFFERS = OPTIONS.define(
                    STATE, "offers", new MapOptionType<>(TextType.ANY))
            .key("offer")
            .scopes(PROGRAM)
            .placeholder("NAME=CHECK")
            .defaultValue(Map.of())
            .description(
                    "A server beside this member, which it offers as the service NAME while the check passes. CHECK is"
                            + " `http://:PORT/PATH` or `tcp://:PORT`, followed by `+KEY=VALUE` for each entry of the metadata.")
            .guidance("An example is `reports=http://:9100/health+version=2`. In a value, percent-encode spaces and all"
                    + " punctuation except `_.~:/@=-`.")
            .live();

    public static final Option<Map<String, String>> INITIAL_KEYS = OPTIONS.define(
                    STATE, "initialKeys", new MapOptionType<>(TextType.ANY))
            .key("set")
            .scopes(PROGRAM)
            .placeholder("KEY=VALUE")
            .defaultValue(Map.of())
            .description("A key that this member sets at startup. The keys are written in the given order.")
            .live();

    public static final Option<String> DATA_DIR = OPTIONS.define(STATE, "dataDir", PathType.DIRECTORY)
            .scopes(PROGRAM)
            .defaultText("none; nothing is persisted")
            .description("The directory in which this member persists its keys, peers and generation across restarts.")
            .guidance("Each member needs a directory of its own.")
            .fixed();

    public static final Option<String> LOG = OPTIONS.define(DIAGNOSTICS, "log", TextType.ANY)
            .scopes(PROGRAM)
            .placeholder("LEVELS")
            .defaultText("info")
            .description(
                    "The log level (`error`, `warn`, `info`, `debug`, `trace` or `off`), LOGGER=LEVEL pairs, and `json` "
                            + "for JSON lines, separated by commas.")
            .live();

    private ProgramOptionTable() {}
}
