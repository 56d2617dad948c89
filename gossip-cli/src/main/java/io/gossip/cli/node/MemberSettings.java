/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.signature.SignatureRules;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.eventbus.ServiceTypes;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.security.IdentityKeyFile;
import io.gossip.transport.internal.security.SecretFile;
import io.gossip.web.GossipServerOptions;
import io.gossip.web.GossipWebOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What it takes to run one member, checked as far as that is possible before it runs.
 *
 * @param gossip the member
 * @param web its web interface
 * @param dataDir where to remember; null to forget
 */
record MemberSettings(
        GossipOptions gossip,
        GossipWebOptions web,
        @Nullable Path dataDir) {
    private static final String NO_SERVICE = "none";
    private static final String SECRET_FILE = "--secret-file";

    /**
     * Translates and checks the options of {@code gossip node}.
     *
     * @param refusals is told what no member can run with; what is returned lacks it then
     */
    static MemberSettings of(NodeOptions options, Refusals refusals) {
        GossipNodeOptions node = node(options, refusals);
        GossipOptions gossip = new GossipOptions()
                .setNode(node)
                .setInitialKeyValues(initialKeys(options, node, refusals))
                .setServiceTypes(options.serviceTypes)
                .setService(service(options, refusals));
        Duration readyTimeout = options.readyTimeout;
        if (readyTimeout != null) {
            refusals.check("--ready-timeout", () -> gossip.setReadyTimeoutMillis(readyTimeout.toMillis()));
        }
        return new MemberSettings(gossip, options.http.web(options.listenAddr, refusals), options.dataDir);
    }

    /** {@return the member with its web interface} */
    GossipServerOptions server() {
        return new GossipServerOptions(gossip, web);
    }

    /** Serves HTTP at an address, with the defaults for everything else. */
    static GossipWebOptions web(HostPort address) {
        return new GossipWebOptions().setHost(address.host()).setPort(address.port());
    }

    private static GossipNodeOptions node(NodeOptions options, Refusals refusals) {
        HostPort listen = options.givenGossipAddr();
        HostPort advertise = options.advertiseAddr;
        if (advertise != null) {
            refuseWildcard(advertise, refusals);
        }
        JsonObject given = options.table.given(refusals);
        checkSecrets(given, refusals);
        GossipNodeOptions node =
                new GossipNodeOptions(given).setAdvertiseAddress(advertise == null ? null : advertise.toString());
        if (listen != null) {
            node.setListenAddress(listen.toString());
        }
        options.seeds.forEach(
                seed -> refusals.check("--seed", () -> new GossipNodeOptions().addSeedNode(seed.toString())));
        if (refusals.allows("--seed")) {
            node.setSeedNodes(options.seeds.stream().map(HostPort::toString).toList());
        }
        Integer millis = options.intervalMillis;
        if (millis != null) {
            refusals.check("--interval-ms", () -> node.setGossipIntervalMillis(millis));
        }
        return node;
    }

    private static void checkSecrets(JsonObject given, Refusals refusals) {
        String file = given.getString("secretFile");
        if (file == null && given.getValue("plain") != null && refusals.allows(SECRET_FILE)) {
            refusals.refuse("--plain", "needs " + SECRET_FILE + ", for without one all datagrams are plain");
        }
        checkFile(SECRET_FILE, file, SecretFile::read, refusals);
        checkFile("--identity-key", given.getString("identityKey"), IdentityKeyFile::read, refusals);
    }

    private interface Reading {
        void read(Path file) throws IOException;
    }

    private static void checkFile(String option, @Nullable String file, Reading reading, Refusals refusals) {
        if (file != null) {
            refusals.check(option, () -> {
                try {
                    reading.read(Path.of(file));
                } catch (IOException unreadable) {
                    throw new RefusedOption(option, String.valueOf(unreadable.getMessage()), unreadable);
                }
            });
        }
    }

    private static void refuseWildcard(HostPort advertise, Refusals refusals) {
        if (advertise.literal().filter(GossipAddress::isWildcard).isPresent()) {
            refusals.refuse(
                    "--advertise-addr",
                    "others cannot reach this member at the wildcard address " + advertise
                            + ", give an address of this machine or leave it out");
        }
    }

    private static Map<String, String> initialKeys(NodeOptions options, GossipNodeOptions node, Refusals refusals) {
        Map<String, String> keys = new LinkedHashMap<>();
        options.initialKeys.forEach(initial -> keys.put(initial.key(), initial.value()));
        requireWritable(keys, node, refusals);
        return keys;
    }

    /** Who the member will be does not matter for that, so nothing has to be opened to find out. */
    private static void requireWritable(Map<String, String> keys, GossipNodeOptions node, Refusals refusals) {
        if (!refusals.allows("--max-entry-bytes")) {
            return; // nobody knows what fits
        }
        NodeIdentity anybody = new NodeIdentity("anybody", 1, GossipAddress.parse("127.0.0.1:1"));
        GossipConfig rules = GossipConfig.builder(anybody, node.getClusterId())
                .profile(node.getProfile())
                .signatures(new SignatureRules(node.getSignatureForm(), List.of()))
                .maxEntryBytes(node.getMaxEntryBytes())
                .build();
        keys.forEach((key, value) -> refusals.check("--set", () -> rules.requireWritable(key, value)));
    }

    private static @Nullable ServiceOffer service(NodeOptions options, Refusals refusals) {
        refusals.check("--service-type", () -> ServiceTypes.KNOWN.with(options.serviceTypes));
        if (options.shard < 0) {
            refusals.refuse("--shard", "must be 0 or more, was " + options.shard);
        }
        if (options.service.equals(NO_SERVICE) || !refusals.allows("--service-type")) {
            return null;
        }
        ServiceTypes types = ServiceTypes.KNOWN.with(options.serviceTypes);
        long shard = Math.max(0, options.shard);
        refusals.check("--service", () -> types.service(options.service, shard, "127.0.0.1:0"));
        return new ServiceOffer(
                options.service, shard, options.serviceHost == null ? null : options.serviceHost.toString());
    }
}
