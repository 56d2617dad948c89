/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.messaging.internal.connection.Sockets;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Files for mutual TLS, all PEM. Every member shows a certificate that names its node id, as the common name of its
 * subject or as a subject alternative name (DNS or URI), and accepts those that the trusted authorities have signed.
 * The certificate of a member that was taken off the network stays good until it expires, unless {@code trustedKeys}
 * names only the keys of the others.
 *
 * @param certificatePath this member's certificate, with the chain that others need to check it
 * @param keyPath its private key, PKCS #8
 * @param trustPath certificates of the authorities that other members' certificates are checked against
 * @param trustedKeys the public keys that other members may show, each as the SHA-256 of its SubjectPublicKeyInfo (DER) in 64 hex
 *     digits; none: any key with a certificate as above
 */
public record MessagingTls(String certificatePath, String keyPath, String trustPath, Set<String> trustedKeys) {
    /**
     * The files that a member has unless others are set, in the folder in which it runs: {@code certificate.pem}, {@code key.pem} and
     * {@code trust.pem}.
     */
    public static final MessagingTls DEFAULT = new MessagingTls("certificate.pem", "key.pem", "trust.pem");

    private static final OptionTable FIELDS = new OptionTable("tls.", Map.of());
    private static final Option<String> CERTIFICATE_PATH = path("certificatePath", "this member's certificate");
    private static final Option<String> KEY_PATH = path("keyPath", "its private key");
    private static final Option<String> TRUST_PATH = path("trustPath", "certificates of the authorities");
    private static final Option<List<String>> TRUSTED_KEYS =
            FIELDS.live("trustedKeys", Form.texts((name, key) -> {}), List.of(), "the public keys that may be shown");
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

    /**
     * Copies the set, in lower case.
     *
     * @throws IllegalArgumentException if one of the trusted keys is no such digest
     */
    public MessagingTls {
        trustedKeys =
                trustedKeys.stream().map(key -> key.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
        for (String key : trustedKeys) {
            if (!FINGERPRINT.matcher(key).matches()) {
                throw new IllegalArgumentException(
                        "trustedKeys must be SHA-256 digests of public keys, 64 hex digits each, was '" + key + "'");
            }
        }
    }

    /**
     * Files alone: any key is trusted that has a certificate.
     *
     * @param certificatePath this member's certificate, with the chain that others need to check it
     * @param keyPath its private key, PKCS #8
     * @param trustPath certificates of the authorities that other members' certificates are checked against
     */
    public MessagingTls(String certificatePath, String keyPath, String trustPath) {
        this(certificatePath, keyPath, trustPath, Set.of());
    }

    /**
     * Reads what {@link #toJson()} wrote; every field but {@code trustedKeys} is needed.
     *
     * @throws IllegalArgumentException naming the field that is unknown, missing or no text
     */
    public MessagingTls(JsonObject json) {
        this(read(json));
    }

    private MessagingTls(OptionValues fields) {
        this(
                needed(fields, CERTIFICATE_PATH),
                needed(fields, KEY_PATH),
                needed(fields, TRUST_PATH),
                Set.copyOf(fields.get(TRUSTED_KEYS)));
    }

    private static OptionValues read(JsonObject json) {
        OptionValues fields = new OptionValues(FIELDS);
        fields.read(json);
        return fields;
    }

    private static Option<String> path(String name, String says) {
        return FIELDS.live(name, Form.text((path, value) -> {}), null, says);
    }

    private static String needed(OptionValues fields, Option<String> path) {
        String value = fields.find(path);
        if (value == null) {
            throw new IllegalArgumentException("tls needs '" + path.name() + "', the path of a PEM file");
        }
        return value;
    }

    /** {@return the files and keys as JSON} */
    public JsonObject toJson() {
        JsonObject json = new JsonObject()
                .put("certificatePath", certificatePath)
                .put("keyPath", keyPath)
                .put("trustPath", trustPath);
        return trustedKeys.isEmpty()
                ? json
                : json.put("trustedKeys", new JsonArray(List.copyOf(new TreeSet<>(trustedKeys))));
    }

    Sockets.Keys keys() {
        return new Sockets.Keys(
                new PemKeyCertOptions().addCertPath(certificatePath).addKeyPath(keyPath), trust());
    }

    PemTrustOptions trust() {
        return new PemTrustOptions().addCertPath(trustPath);
    }
}
