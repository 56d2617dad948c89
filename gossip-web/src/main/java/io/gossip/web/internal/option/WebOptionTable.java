/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.option;

import static io.gossip.config.internal.option.ConfigKeyMetadata.Scope.PROGRAM;
import static io.gossip.config.internal.option.ConfigKeyMetadata.Scope.VERTICLE;
import static io.gossip.config.internal.option.ConfigKeyMetadata.Topic.HTTP;
import static io.gossip.web.GossipWebOptions.*;
import static io.gossip.web.WebSecurityOptions.DEFAULT_MAX_CONNECTIONS;

import io.gossip.config.internal.option.Form;
import io.gossip.config.internal.option.Option;
import io.gossip.config.internal.option.OptionException;
import io.gossip.config.internal.option.OptionTable;
import io.gossip.config.internal.type.AddressType;
import io.gossip.config.internal.type.BooleanType;
import io.gossip.config.internal.type.TextType;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.HostPort;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.TokenRole;
import io.gossip.web.WebSecurityOptions;
import io.gossip.web.internal.security.WebOrigin;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The tables behind {@link GossipWebOptions} and {@link WebSecurityOptions}. Not meant for applications; they are public so that the program
 * can derive its flags from them. To add an option, add a row here and accessors to its options class.
 */
public final class WebOptionTable {
    private static final int MAX_CLIENTS = 1_000_000;
    private static final Form<String> NOT_BLANK = Form.text(WebOptionTable::checkNotBlank);
    /** The rows of {@link GossipWebOptions}. The map names the program's own keys that set rows without a key. */
    public static final OptionTable OPTIONS =
            new OptionTable("", Map.of("host", "listen-addr", "setKeyByGet", "set-kv-by-post-only"));

    public static final Option<String> HOST =
            OPTIONS.fixed("host", NOT_BLANK, DEFAULT_HOST, "The host on which HTTP listens.");
    public static final Option<Integer> PORT =
            OPTIONS.fixed("port", Form.whole(0, 65_535), DEFAULT_PORT, "The HTTP port. 0 takes any free port.");
    public static final Option<String> ADDRESS_PREFIX = OPTIONS.fixed(
            "addressPrefix", NOT_BLANK, DEFAULT_ADDRESS_PREFIX, "The event bus address prefix of the node to serve.");
    public static final Option<Boolean> SET_KEY_BY_GET =
            OPTIONS.fixed("setKeyByGet", Form.truth(), DEFAULT_SET_KEY_BY_GET, "Whether GET /set_kv may write.");

    public static final Option<Boolean> COMPARE_MEMBERS = OPTIONS.define(HTTP, "compareMembers", Form.truth())
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_COMPARE_MEMBERS)
            .description("Whether `GET /api/v1/diff` may fetch another member's view of the cluster.")
            .guidance("Turn it off if HTTP clients must not cause requests to other members.")
            .fixed();

    public static final Option<Long> GOSSIP_INTERVAL = OPTIONS.live(
            "gossipIntervalMillis",
            Form.millis(1, 3_600_000),
            DEFAULT_GOSSIP_INTERVAL_MILLIS,
            "The maximum age of the heartbeats in the response to GET /.");

    public static final Option<Integer> MAX_EVENT_STREAMS = OPTIONS.define(
                    HTTP, "maxEventStreams", Form.whole(0, MAX_CLIENTS))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_MAX_EVENT_STREAMS)
            .description("The maximum number of open event streams. 0 disables them.")
            .guidance("Each stream holds a connection and memory. Requests beyond the limit are rejected.")
            .live();

    public static final Option<Integer> MAX_HELD_ANSWERS = OPTIONS.define(
                    HTTP, "maxHeldAnswers", Form.whole(0, MAX_CLIENTS))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_MAX_HELD_ANSWERS)
            .description("The maximum number of long polls that wait for a change. 0 disables them.")
            .guidance("Each long poll holds a connection. Those beyond the limit are rejected with status 503.")
            .live();

    public static final Option<Long> EVENT_LOG_BYTES = OPTIONS.define(HTTP, "eventLogBytes", Form.bytes(0, 1L << 40))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_EVENT_LOG_BYTES)
            .description("The memory for past events, from which interrupted event streams resume.")
            .guidance("A larger log lets clients resume after longer interruptions, but needs more heap.")
            .fixed();

    public static final Option<String> ADVERTISE_ADDRESS = OPTIONS.define(
                    HTTP, "advertiseAddress", new AddressType(WebOptionTable::checkAdvertiseAddress))
            .key("http-advertise-addr")
            .scopes(PROGRAM, VERTICLE)
            .defaultText("the advertised host with the HTTP port")
            .description("The address at which other members reach this member's HTTP API.")
            .guidance("Set it behind NAT, a port mapping or a proxy. It must not be a wildcard.")
            .fixed();

    public static final Option<WebSecurityOptions> SECURITY = OPTIONS.fixed(
            "security",
            Form.object(WebSecurityOptions::new, WebSecurityOptions::toJson),
            null,
            "Authentication, TLS and request filtering.");

    /** The rows of {@link WebSecurityOptions}. The map names the program's own keys that set rows without a key. */
    public static final OptionTable SECURITY_OPTIONS =
            new OptionTable("security.", Map.of("tlsCertificatePath", "tls-cert", "tlsKeyPath", "tls-key"));

    public static final Option<List<AccessToken>> TOKENS = SECURITY_OPTIONS.live(
            "tokens",
            Form.list(Form.object(WebOptionTable::readToken, WebOptionTable::writeToken), "objects"),
            List.of(),
            "The bearer tokens. Without any, a server on the loopback is open, and no other starts.");

    public static final Option<Boolean> TOKEN_REQUIRED = SECURITY_OPTIONS.live(
            "tokenRequired",
            new BooleanType(/* quotesInvalidJson= */ false),
            false,
            "Whether clients need a token even if there are none.");
    // An invalid value is not quoted in the error, because it may be a misplaced token.
    public static final Option<Boolean> HEALTH_NEEDS_TOKEN = SECURITY_OPTIONS
            .define(HTTP, "healthNeedsToken", new BooleanType(/* quotesInvalidJson= */ false))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(false)
            .description("Whether the health checks under `/health` also need a token.")
            .guidance("Load balancers and Kubernetes probes then have to send one. It has no effect without tokens.")
            .fixed();

    public static final Option<List<String>> ALLOWED_HOSTS = SECURITY_OPTIONS
            .define(HTTP, "allowedHosts", Form.texts(WebOptionTable::checkHost))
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

    public static final Option<List<String>> CORS_ORIGINS = SECURITY_OPTIONS
            .define(HTTP, "corsOrigins", Form.texts(WebOptionTable::checkOrigin))
            .key("cors-origin")
            .scopes(PROGRAM, VERTICLE)
            .placeholder("ORIGIN")
            .defaultValue(List.of())
            .description("An origin, such as `https://ui.example`, whose web pages may use the HTTP API (CORS).")
            .live();

    public static final Option<String> TLS_CERTIFICATE =
            SECURITY_OPTIONS.live("tlsCertificatePath", TextType.ANY, null, "The PEM file with the certificate chain.");
    public static final Option<String> TLS_KEY =
            SECURITY_OPTIONS.live("tlsKeyPath", TextType.ANY, null, "The PEM file with the private key.");

    public static final Option<Integer> MAX_CONNECTIONS = SECURITY_OPTIONS
            .define(HTTP, "maxConnections", Form.whole(1, 1_000_000))
            .scopes(PROGRAM, VERTICLE)
            .defaultValue(DEFAULT_MAX_CONNECTIONS)
            .description("The maximum number of open HTTP connections.")
            .guidance(
                    "Each connection takes a file descriptor and memory. A connection beyond the limit is closed at once.")
            .live();

    private WebOptionTable() {}

    private static void checkNotBlank(String name, String value) {
        OptionException.unless(!value.isBlank(), name, "must not be blank");
    }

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

    // The error never quotes the JSON, which contains a token.
    private static AccessToken readToken(JsonObject json) {
        for (TokenRole role : TokenRole.values()) {
            if (word(role).equals(json.getValue("role")) && json.getValue("token") instanceof String token) {
                return new AccessToken(token, role);
            }
        }
        throw new OptionException("tokens", "must each have a string 'token' and a 'role', read or write");
    }

    private static JsonObject writeToken(AccessToken token) {
        return new JsonObject().put("token", token.token()).put("role", word(token.role()));
    }

    public static String word(TokenRole role) {
        return role.name().toLowerCase(Locale.ROOT);
    }
}
