/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.WebOptionTable.*;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.transport.option.Option;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Who may use a web interface, and how it protects itself. In JSON every option has the name of its property, a token is
 * {@code {"token","role":"read"|"write"}}, and an unknown name is refused.
 *
 * <p><b>Threads:</b> confined.
 */
public class WebSecurityOptions {
    /** Default: how many connections may be open at a time. */
    public static final int DEFAULT_MAX_CONNECTIONS = 4_096;

    private final OptionValues values;

    /** The defaults: no tokens, no TLS, no foreign origins. */
    public WebSecurityOptions() {
        values = new OptionValues(SECURITY_OPTIONS);
    }

    /** A copy. */
    public WebSecurityOptions(WebSecurityOptions other) {
        values = new OptionValues(other.values);
    }

    /**
     * Reads what {@link #toJson()} wrote; what is missing or null keeps its default.
     *
     * @throws IllegalArgumentException naming the field, for an unknown one or a bad value
     */
    public WebSecurityOptions(JsonObject json) {
        this();
        values.read(json);
        String certificate = Objects.requireNonNullElse(getTlsCertificatePath(), "");
        String key = Objects.requireNonNullElse(getTlsKeyPath(), "");
        if (certificate.isEmpty() && key.isEmpty()) {
            values.set(TLS_CERTIFICATE, null);
            values.set(TLS_KEY, null);
        } else {
            setTls(certificate, key);
        }
    }

    private <T> WebSecurityOptions set(Option<T> option, @Nullable T value) {
        values.set(option, value);
        return this;
    }

    /** The values themselves, for those who compare options one by one. */
    OptionValues values() {
        return values;
    }

    /** {@return the options as JSON, with the tokens in clear text} */
    public JsonObject toJson() {
        return values.toJson();
    }

    /** {@return who is let in; if empty, everyone is; unmodifiable} */
    public List<AccessToken> getTokens() {
        return values.get(TOKENS);
    }

    /**
     * Sets who is let in: from the first token on, nobody without one, but for health and pages that hold no data
     * (tokens; empty to let everyone in; copied).
     */
    public WebSecurityOptions setTokens(List<AccessToken> value) {
        return set(TOKENS, value);
    }

    /** {@return whether {@code /health/live} and {@code /health/ready} need a token, too} */
    public boolean isHealthNeedsToken() {
        return values.get(HEALTH_NEEDS_TOKEN);
    }

    /**
     * Sets whether {@code /health/live} and {@code /health/ready} need a token, too (whether they do). It makes no
     * difference without tokens.
     */
    public WebSecurityOptions setHealthNeedsToken(boolean value) {
        return set(HEALTH_NEEDS_TOKEN, value);
    }

    /** {@return names by which clients may call this node; unmodifiable} */
    public List<String> getAllowedHosts() {
        return values.get(ALLOWED_HOSTS);
    }

    /**
     * Sets names by which clients may call this node, beside IP addresses, {@code localhost} and the host that is listened
     * at. If there are any, or if the node listens at the loopback only, requests for other names are refused: that is how
     * a web page gets at nodes in its visitor's network (DNS rebinding).
     *
     * @param value host names without port, compared without regard to case; copied
     * @throws IllegalArgumentException if one is no name, or has a port
     */
    public WebSecurityOptions setAllowedHosts(List<String> value) {
        return set(ALLOWED_HOSTS, value);
    }

    /** {@return origins whose pages may use this node; unmodifiable} */
    public List<String> getCorsOrigins() {
        return values.get(CORS_ORIGINS);
    }

    /**
     * Sets origins whose pages may read from and write to this node (CORS).
     *
     * @param value like {@code https://ui.example:8443}; no {@code *}; copied
     * @throws IllegalArgumentException if one is no origin
     */
    public WebSecurityOptions setCorsOrigins(List<String> value) {
        return set(CORS_ORIGINS, value);
    }

    /** {@return the file with the certificate chain; null without TLS} */
    public @Nullable String getTlsCertificatePath() {
        return values.find(TLS_CERTIFICATE);
    }

    /** {@return the file with the private key; null without TLS} */
    public @Nullable String getTlsKeyPath() {
        return values.find(TLS_KEY);
    }

    /** {@return whether TLS is spoken} */
    public boolean isTls() {
        return values.isSet(TLS_CERTIFICATE);
    }

    /**
     * Has TLS spoken. Both files are looked at again every ten seconds; what changed is used for new connections.
     *
     * @param certificatePath PEM file with the certificate and those that vouch for it
     * @param keyPath PEM file with the private key: RSA or EC, not encrypted
     * @throws IllegalArgumentException if one is blank
     */
    public WebSecurityOptions setTls(String certificatePath, String keyPath) {
        if (certificatePath.isBlank() || keyPath.isBlank()) {
            throw new IllegalArgumentException("TLS needs both, tlsCertificatePath and tlsKeyPath");
        }
        values.set(TLS_CERTIFICATE, certificatePath);
        return set(TLS_KEY, keyPath);
    }

    /** {@return how many connections may be open at a time} */
    public int getMaxConnections() {
        return values.get(MAX_CONNECTIONS);
    }

    /**
     * Sets how many connections may be open at a time. One more is closed at once.
     *
     * @param value 1 to 1,000,000
     * @throws IllegalArgumentException if it is out of bounds
     */
    public WebSecurityOptions setMaxConnections(int value) {
        return set(MAX_CONNECTIONS, value);
    }

    /**
     * {@return whether all options are the same}
     *
     * @param other what to compare with
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WebSecurityOptions that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    /** {@return the options as JSON, with the roles of the tokens only} */
    @Override
    public String toString() {
        return withoutSecrets().encode();
    }

    /** For logs. */
    JsonObject withoutSecrets() {
        return toJson().put(
                        "tokens",
                        new JsonArray(getTokens().stream()
                                .map(token -> word(token.role()))
                                .toList()));
    }
}
