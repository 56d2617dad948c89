/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.core.internal.keys.ReservedKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The secrets that a member announces in {@code gossip:secrets}.
 *
 * @param names the names of its secrets, first the one that encrypts; empty if it has none
 * @param plain its {@code plain} setting: {@code refuse}, {@code accept} or {@code send}
 */
public record MemberSecretsAnnouncement(List<String> names, String plain) {
    private static final String PLAIN = "plain=";

    /** Parses the value of the key, which is empty for a member without secrets. */
    public static MemberSecretsAnnouncement parse(String value) {
        List<String> words =
                Stream.of(value.split(",")).filter(word -> !word.isEmpty()).toList();
        List<String> names =
                words.stream().filter(word -> !word.startsWith(PLAIN)).toList();
        String plain = words.stream()
                .filter(word -> word.startsWith(PLAIN))
                .map(word -> word.substring(PLAIN.length()))
                .findFirst()
                .orElse(names.isEmpty() ? "send" : "refuse");
        return new MemberSecretsAnnouncement(names, plain);
    }

    /** Fetches the secrets that a member announces for itself. */
    public static MemberSecretsAnnouncement of(NodeHttpClient member) {
        return parse(value(member.get("/api/v1/keys", Map.of("prefix", ReservedKeys.SECRETS, "reserved", "true"))));
    }

    /** Fetches the value of the key for a node id, as a member has it. */
    public static String fetch(NodeHttpClient member, String nodeId) {
        return value(member.get(
                "/api/v1/keys", Map.of("node_id", nodeId, "prefix", ReservedKeys.SECRETS, "reserved", "true")));
    }

    private static String value(JsonNode response) {
        return response.path("keys").path(0).path("value").asText();
    }

    /** {@return whether this member accepts datagrams that are not encrypted} */
    public boolean acceptsPlain() {
        return !plain.equals("refuse");
    }

    /** {@return the name of the secret that encrypts the member's datagrams; empty if it sends them unencrypted} */
    public Optional<String> encrypting() {
        return plain.equals("send") ? Optional.empty() : names.stream().findFirst();
    }

    /** {@return whether this member accepts the datagrams of another} */
    public boolean accepts(MemberSecretsAnnouncement sender) {
        return sender.encrypting().map(names::contains).orElse(acceptsPlain());
    }
}
