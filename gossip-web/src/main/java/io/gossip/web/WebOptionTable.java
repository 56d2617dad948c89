/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.GossipWebOptions.*;
import static io.gossip.web.WebSecurityOptions.DEFAULT_MAX_CONNECTIONS;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.HostPort;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionException;
import io.gossip.transport.option.OptionTable;
import io.gossip.web.internal.security.WebOrigin;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The options of a web interface, one row each: a new one is a row here, its accessors in {@link GossipWebOptions} or {@link
 * WebSecurityOptions}, and its use. For the modules of gossip.
 */
public final class WebOptionTable {
    private static final int MAX_CLIENTS = 1_000_000;
    private static final Form<String> NOT_BLANK = Form.text(WebOptionTable::checkNotBlank);
    /** Those of the interface. */
    public static final OptionTable OPTIONS = new OptionTable(
            "",
            Map.of(
                    "host",
                    "listen-addr",
                    "setKeyByGet",
                    "set-kv-by-post-only",
                    "advertiseAddress",
                    "http-advertise-addr"));

    static final Option<String> HOST = OPTIONS.fixed("host", NOT_BLANK, DEFAULT_HOST, "where to listen");
    static final Option<Integer> PORT =
            OPTIONS.fixed("port", Form.whole(0, 65_535), DEFAULT_PORT, "the TCP port, 0 = any free one");
    static final Option<String> ADDRESS_PREFIX =
            OPTIONS.fixed("addressPrefix", NOT_BLANK, DEFAULT_ADDRESS_PREFIX, "which node to show");
    static final Option<Boolean> SET_KEY_BY_GET =
            OPTIONS.fixed("setKeyByGet", Form.truth(), DEFAULT_SET_KEY_BY_GET, "whether GET /set_kv may write");
    static final Option<Boolean> COMPARE_MEMBERS = OPTIONS.fixed(
            "compareMembers",
            Form.truth(),
            DEFAULT_COMPARE_MEMBERS,
            "whether GET /api/v1/diff may ask another member what it believes");
    static final Option<Long> GOSSIP_INTERVAL = OPTIONS.live(
            "gossipIntervalMillis",
            Form.millis(1, 3_600_000),
            DEFAULT_GOSSIP_INTERVAL_MILLIS,
            "how old the heartbeats in GET / may be");
    static final Option<Integer> MAX_EVENT_STREAMS = OPTIONS.live(
            "maxEventStreams",
            Form.whole(0, MAX_CLIENTS),
            DEFAULT_MAX_EVENT_STREAMS,
            "event streams open at a time, 0 = none");
    static final Option<Integer> MAX_HELD_ANSWERS = OPTIONS.live(
            "maxHeldAnswers",
            Form.whole(0, MAX_CLIENTS),
            DEFAULT_MAX_HELD_ANSWERS,
            "answers held at a time until something changes, 0 = none");
    static final Option<Long> EVENT_LOG_BYTES = OPTIONS.fixed(
            "eventLogBytes",
            Form.bytes(0, 1L << 40),
            DEFAULT_EVENT_LOG_BYTES,
            "past events that are kept for streams to resume from");
    static final Option<String> ADVERTISE_ADDRESS = OPTIONS.fixed(
            "advertiseAddress",
            Form.text(WebOptionTable::checkAdvertised),
            null,
            "where other members reach the web interface");
    static final Option<WebSecurityOptions> SECURITY = OPTIONS.fixed(
            "security",
            Form.object(WebSecurityOptions::new, WebSecurityOptions::toJson),
            null,
            "who may use it, and how it protects itself");

    /** Those of its {@code security}. */
    public static final OptionTable SECURITY_OPTIONS = new OptionTable(
            "security.",
            Map.of(
                    "allowedHosts", "allowed-host",
                    "corsOrigins", "cors-origin",
                    "tlsCertificatePath", "tls-cert",
                    "tlsKeyPath", "tls-key"));

    static final Option<List<AccessToken>> TOKENS = SECURITY_OPTIONS.live(
            "tokens",
            Form.list(Form.object(WebOptionTable::token, WebOptionTable::json), "objects"),
            List.of(),
            "who is let in; if nobody, everyone is");
    // What is no truth value may be a token in the wrong place: it is not quoted.
    static final Option<Boolean> HEALTH_NEEDS_TOKEN = SECURITY_OPTIONS.fixed(
            "healthNeedsToken",
            (name, json) -> {
                OptionException.unless(json instanceof Boolean, name, "must be true or false");
                return (Boolean) json;
            },
            false,
            "whether the checks below /health need a token, too");
    static final Option<List<String>> ALLOWED_HOSTS = SECURITY_OPTIONS.live(
            "allowedHosts",
            Form.texts(WebOptionTable::checkHost),
            List.of(),
            "name by which clients may call this node, repeatable; then no other (default: any, or localhost while listening"
                    + " at the loopback only)");
    static final Option<List<String>> CORS_ORIGINS = SECURITY_OPTIONS.live(
            "corsOrigins",
            Form.texts(WebOptionTable::checkOrigin),
            List.of(),
            "origin whose pages may use this node, like https://ui.example, repeatable");
    static final Option<String> TLS_CERTIFICATE = SECURITY_OPTIONS.live(
            "tlsCertificatePath", Form.text((name, value) -> {}), null, "PEM file with the certificates");
    static final Option<String> TLS_KEY =
            SECURITY_OPTIONS.live("tlsKeyPath", Form.text((name, value) -> {}), null, "PEM file with the private key");
    static final Option<Integer> MAX_CONNECTIONS = SECURITY_OPTIONS.live(
            "maxConnections", Form.whole(1, 1_000_000), DEFAULT_MAX_CONNECTIONS, "HTTP connections open at a time");

    private WebOptionTable() {}

    private static void checkNotBlank(String name, String value) {
        OptionException.unless(!value.isBlank(), name, "must not be blank");
    }

    private static void checkAdvertised(String name, String value) {
        OptionException.unless(
                HostPort.parse(name, value)
                        .literal()
                        .filter(GossipAddress::isWildcard)
                        .isEmpty(),
                name,
                "must not be a wildcard, was '" + value + "'");
    }

    private static void checkHost(String name, String host) {
        OptionException.unless(
                HostPort.canonicalHost(host).isPresent(),
                name,
                "must be names without port, of letters, digits, '.', '-' and '_' (one option for each name), was '"
                        + host + "'");
    }

    private static void checkOrigin(String name, String origin) {
        OptionException.unless(
                WebOrigin.parse(origin).isPresent(),
                name,
                "must be like https://ui.example:8443, without path and not *, was '" + origin + "'");
    }

    // Whatever is wrong with it, it is not quoted.
    private static AccessToken token(JsonObject json) {
        for (TokenRole role : TokenRole.values()) {
            if (word(role).equals(json.getValue("role")) && json.getValue("token") instanceof String token) {
                return new AccessToken(token, role);
            }
        }
        throw new OptionException("tokens", "must each have a string 'token' and a 'role', read or write");
    }

    private static JsonObject json(AccessToken token) {
        return new JsonObject().put("token", token.token()).put("role", word(token.role()));
    }

    static String word(TokenRole role) {
        return role.name().toLowerCase(Locale.ROOT);
    }
}
