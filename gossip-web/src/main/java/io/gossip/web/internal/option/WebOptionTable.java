/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.option;

import static io.gossip.web.GossipWebOptions.*;

import io.gossip.config.internal.option.Form;
import io.gossip.config.internal.option.Option;
import io.gossip.config.internal.option.OptionException;
import io.gossip.config.internal.option.OptionTable;
import io.gossip.config.internal.type.BooleanType;
import io.gossip.config.internal.type.TextType;
import io.gossip.config.internal.value.OptionValueStore;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.option.HttpOptionTable;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.TokenRole;
import io.gossip.web.WebSecurityOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The tables behind {@link GossipWebOptions} and {@link WebSecurityOptions}. The rows that are also settings come from {@link HttpOptionTable}. */
public final class WebOptionTable {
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

    public static final Option<Boolean> COMPARE_MEMBERS =
            OPTIONS.include(HttpOptionTable.WEB, HttpOptionTable.COMPARE_MEMBERS);

    public static final Option<Long> GOSSIP_INTERVAL = OPTIONS.live(
            "gossipIntervalMillis",
            Form.millis(1, 3_600_000),
            DEFAULT_GOSSIP_INTERVAL_MILLIS,
            "The maximum age of the heartbeats in the response to GET /.");

    public static final Option<Integer> MAX_EVENT_STREAMS =
            OPTIONS.include(HttpOptionTable.WEB, HttpOptionTable.MAX_EVENT_STREAMS);

    public static final Option<Integer> MAX_HELD_ANSWERS =
            OPTIONS.include(HttpOptionTable.WEB, HttpOptionTable.MAX_HELD_ANSWERS);

    public static final Option<Long> EVENT_LOG_BYTES =
            OPTIONS.include(HttpOptionTable.WEB, HttpOptionTable.EVENT_LOG_BYTES);

    public static final Option<String> ADVERTISE_ADDRESS =
            OPTIONS.include(HttpOptionTable.WEB, HttpOptionTable.ADVERTISE_ADDRESS);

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
    public static final Option<Boolean> HEALTH_NEEDS_TOKEN =
            SECURITY_OPTIONS.include(HttpOptionTable.SECURITY, HttpOptionTable.HEALTH_NEEDS_TOKEN);

    public static final Option<List<String>> ALLOWED_HOSTS =
            SECURITY_OPTIONS.include(HttpOptionTable.SECURITY, HttpOptionTable.ALLOWED_HOSTS);

    public static final Option<List<String>> CORS_ORIGINS =
            SECURITY_OPTIONS.include(HttpOptionTable.SECURITY, HttpOptionTable.CORS_ORIGINS);

    public static final Option<String> TLS_CERTIFICATE =
            SECURITY_OPTIONS.live("tlsCertificatePath", TextType.ANY, null, "The PEM file with the certificate chain.");
    public static final Option<String> TLS_KEY =
            SECURITY_OPTIONS.live("tlsKeyPath", TextType.ANY, null, "The PEM file with the private key.");

    public static final Option<Integer> MAX_CONNECTIONS =
            SECURITY_OPTIONS.include(HttpOptionTable.SECURITY, HttpOptionTable.MAX_CONNECTIONS);

    private WebOptionTable() {}

    /** {@return the JSON form of the web options, from the settings of their two tables and the values of {@link HttpOptionTable#OPTIONS}} It lacks the files. */
    public static JsonObject webJson(JsonObject web, JsonObject security, OptionValueStore http, HostPort address) {
        JsonObject ownSecurity = security.copy();
        if (http.isSet(HttpOptionTable.READ_TOKEN_FILE) || http.isSet(HttpOptionTable.WRITE_TOKEN_FILE)) {
            ownSecurity.put("tokenRequired", true); // without the files, it then refuses everybody instead of nobody
        }
        return web.copy()
                .put("host", address.host())
                .put("port", address.port())
                .put("setKeyByGet", !http.get(HttpOptionTable.SET_KV_BY_POST_ONLY))
                .put("security", ownSecurity);
    }

    private static void checkNotBlank(String name, String value) {
        OptionException.unless(!value.isBlank(), name, "must not be blank");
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
