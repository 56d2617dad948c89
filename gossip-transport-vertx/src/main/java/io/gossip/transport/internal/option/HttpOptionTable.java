/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import static io.gossip.config.internal.option.ConfigKeyMetadata.Scope.PROGRAM;
import static io.gossip.config.internal.option.ConfigKeyMetadata.Scope.VERTICLE;
import static io.gossip.config.internal.option.ConfigKeyMetadata.Topic.HTTP;

import io.gossip.config.internal.option.Form;
import io.gossip.config.internal.option.Option;
import io.gossip.config.internal.option.OptionException;
import io.gossip.config.internal.option.OptionTable;
import io.gossip.config.internal.type.AddressType;
import io.gossip.config.internal.type.BooleanType;
import io.gossip.config.internal.type.PathType;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.HostPort;
import java.util.List;

/**
 * The settings of the HTTP API. They share a file with those of the node, so an application without the web module must know them too.
 */
public final class HttpOptionTable {
    public static final boolean DEFAULT_COMPARE_MEMBERS = true;
    public static final int DEFAULT_MAX_EVENT_STREAMS = 1_000;
    public static final int DEFAULT_MAX_HELD_ANSWERS = 1_000;
    public static final long DEFAULT_EVENT_LOG_BYTES = 16L * 1024 * 1024;
    public static final int DEFAULT_MAX_CONNECTIONS = 4_096;

    private static final int MAX_CLIENTS = 1_000_000;

    /** The settings that have no option of the same form in Java, such as an address that becomes a host and a port. */
    public static final OptionTable OPTIONS = new OptionTable();

    public static final Option<String> LISTEN_ADDRESS = OPTIONS.define(
                    HTTP, "listenAddr", new AddressType(HostPort::parse))
            .scopes(PROGRAM, VERTICLE)
            .flagAlias("--listen_addr")
            .defaultValue("127.0.0.1:10000")
            .description("The address on which the HTTP API listens.")
            .guidance("If it is not set and the port is in use, an application takes the next free one. "
                    + "Beyond the loopback, the member starts only with `read-token-file` or `write-token-file`.")
            .fixed();

    public static final Option<String> READ_TOKEN_FILE = OPTIONS.define(HTTP, "readTokenFile", PathType.FILE)
            .scopes(PROGRAM, VERTICLE)
            .description(
                    "The file of bearer tokens that allow reading, one per line. If either token file is set, clients "
                            + "need a token.")
            .guidance("The variable `GOSSIP_READ_TOKEN` can hold the tokens instead.")
            .live();

    public static final Option<String> WRITE_TOKEN_FILE = OPTIONS.define(HTTP, "writeTokenFile", PathType.FILE)
            .scopes(PROGRAM, VERTICLE)
            .description("The file of bearer tokens that allow reading and writing, one per line.")
            .guidance("The variable `GOSSIP_WRITE_TOKEN` can hold the tokens instead.")
            .live();

    public static final Option<Boolean> SET_KV_BY_POST_ONLY = OPTIONS.define(HTTP, "setKvByPostOnly", Form.truth())
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(false)
            .description("Whether `GET /set_kv` is rejected with status 405, so that only POST and PUT can write.")
            .fixed();

    public static final Option<String> TLS_CERTIFICATE = OPTIONS.define(HTTP, "tlsCert", PathType.FILE)
            .scopes(PROGRAM, VERTICLE)
            .defaultText("no TLS")
            .description("The PEM file with the certificate chain for HTTPS. It is reloaded when it changes.")
            .guidance("Turning TLS on or off needs a restart.")
            .live();

    public static final Option<String> TLS_KEY = OPTIONS.define(HTTP, "tlsKey", PathType.FILE)
            .scopes(PROGRAM, VERTICLE)
            .defaultText("no TLS")
            .description("The PEM file with the unencrypted RSA or EC private key for HTTPS.")
            .live();

    /** The settings that are also options of {@code GossipWebOptions}. */
    public static final OptionTable WEB = new OptionTable();

    /** The settings that are also options of {@code WebSecurityOptions}. */
    public static final OptionTable SECURITY = new OptionTable();

    /** The settings that are also options of {@code GossipOptions}. */
    public static final OptionTable READINESS = new OptionTable();

    public static final Option<Boolean> COMPARE_MEMBERS = WEB.define(HTTP, "compareMembers", Form.truth())
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_COMPARE_MEMBERS)
            .description("Whether `GET /api/v1/diff` may fetch another member's view of the cluster.")
            .guidance("Turn it off if HTTP clients must not cause requests to other members.")
            .fixed();

    public static final Option<Integer> MAX_EVENT_STREAMS = WEB.define(
                    HTTP, "maxEventStreams", Form.whole(0, MAX_CLIENTS))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_MAX_EVENT_STREAMS)
            .description("The maximum number of open event streams. 0 disables them.")
            .guidance("Each stream holds a connection and memory. Requests beyond the limit are rejected.")
            .live();

    public static final Option<Integer> MAX_HELD_ANSWERS = WEB.define(
                    HTTP, "maxHeldAnswers", Form.whole(0, MAX_CLIENTS))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_MAX_HELD_ANSWERS)
            .description("The maximum number of long polls that wait for a change. 0 disables them.")
            .guidance("Each long poll holds a connection. Those beyond the limit are rejected with status 503.")
            .live();

    public static final Option<Long> EVENT_LOG_BYTES = WEB.define(HTTP, "eventLogBytes", Form.bytes(0, 1L << 40))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_EVENT_LOG_BYTES)
            .description("The memory for past events, from which interrupted event streams resume.")
            .guidance("A larger log lets clients resume after longer interruptions, but needs more heap.")
            .fixed();

    public static final Option<String> ADVERTISE_ADDRESS = WEB.define(
                    HTTP, "advertiseAddress", new AddressType(HttpOptionTable::checkAdvertiseAddress))
            .key("http-advertise-addr")
            .scopes(PROGRAM, VERTICLE)
            .defaultText("the advertised host with the HTTP port")
            .description("The address at which other members reach this member's HTTP API.")
            .guidance("Set it behind NAT, a port mapping or a proxy. It must not be a wildcard.")
            .fixed();

    // An invalid value is not quoted in the error, because it may be a misplaced token.
    public static final Option<Boolean> HEALTH_NEEDS_TOKEN = SECURITY.define(
                    HTTP, "healthNeedsToken", new BooleanType(/* quotesInvalidJson= */ false))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(false)
            .description("Whether the health checks under `/health` also need a token.")
            .guidance("Load balancers and Kubernetes probes then have to send one. It has no effect without tokens.")
            .fixed();

    public static final Option<List<String>> ALLOWED_HOSTS = SECURITY.define(
                    HTTP, "allowedHosts", Form.texts(HttpOptionTable::checkHost))
            .key("allowed-host")
            .scopes(PROGRAM, VERTICLE)
            .placeholder("HOST")
            .defaultValue(List.of())
            .defaultText("any name, or only localhost while HTTP listens on the loopback")
            .description(
                    "A host name by which clients may address this member. If any is set, requests for other names are "
                            + "rejected.")
            .guidance(
                    "This prevents DNS rebinding. IP addresses, `localhost` and the listening host are always allowed.")
            .live();

    public static final Option<List<String>> CORS_ORIGINS = SECURITY.define(
                    HTTP, "corsOrigins", Form.texts(HttpOptionTable::checkOrigin))
            .key("cors-origin")
            .scopes(PROGRAM, VERTICLE)
            .placeholder("ORIGIN")
            .defaultValue(List.of())
            .description("An origin, such as `https://ui.example`, whose web pages may use the HTTP API (CORS).")
            .live();

    public static final Option<Integer> MAX_CONNECTIONS = SECURITY.define(
                    HTTP, "maxConnections", Form.whole(1, 1_000_000))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_MAX_CONNECTIONS)
            .description("The maximum number of open HTTP connections.")
            .guidance(
                    "Each connection takes a file descriptor and memory. A connection beyond the limit is closed at once.")
            .live();

    public static final Option<Long> READY_TIMEOUT = READINESS
            .define(HTTP, "readyTimeoutMillis", Form.millis(0, Long.MAX_VALUE))
            .scopes(PROGRAM, VERTICLE)
            .defaultText("no timeout")
            .description(
                    "The time after which `/health/ready` reports ready although no peer has responded. 0 waits without a"
                            + " limit.")
            .guidance("A member whose seed nodes resolve only to itself needs no timeout. "
                    + "With a timeout, a member that is cut off receives traffic.")
            .live();

    private HttpOptionTable() {}

    private static void checkAdvertiseAddress(String name, String value) {
        OptionException.unless(
                HostPort.parse(name, value)
                        .literal()
                        .filter(GossipAddress::isWildcard)
                        .isEmpty(),
                name,
                "must not be a wildcard, was '" + value + "'; set an address that the other members can reach");
    }

    private static void checkHost(String name, String host) {
        OptionException.unless(
                HostPort.canonicalHost(host).isPresent(),
                name,
                "must be a host name without a port, made of letters, digits, '.', '-' and '_', was '" + host + "'");
    }

    private static void checkOrigin(String name, String origin) {
        OptionException.unless(
                WebOrigin.parse(origin).isPresent(),
                name,
                "must be an origin like https://ui.example:8443, without a path or wildcard, was '" + origin + "'");
    }
}
