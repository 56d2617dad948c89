/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.Input;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.signature.SignatureRules;
import io.gossip.core.signature.TrustedSigner;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The vectors were computed with OpenSSL from the layout in docs/internals/protocol.md. The key is for tests only.
 */
final class IdentityKeyFileTest {
    private static final String PRIVATE = "cd23f99e5f5127e08aee8be068e31cf6dcf9f87bf3df68c5c53b775cb25be9f1";
    private static final String PUBLIC = "bc44cbbd6d2e5db0db5d7b7852e7deb8338c208e345489cb88394ac4bb7a91d5";
    private static final String PKCS8 = "MC4CAQAwBQYDK2VwBCIEIM0j+Z5fUSfgiu6L4GjjHPbc+fh7899oxcU7d1yyW+nx";
    private static final String PEM = pem("PRIVATE", PKCS8);

    @TempDir
    Path directory = Path.of("unset");

    private static String pem(String kind, String line) {
        return "-----BEGIN " + kind + " KEY-----\n" + line + "\n-----END " + kind + " KEY-----\n";
    }

    private static String base64(String digits) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(digits));
    }

    private KeyPair read(String text) throws IOException {
        return IdentityKeyFile.read(Files.writeString(directory.resolve("key"), text))
                .key();
    }

    private Optional<String> signature(SignatureForm form) throws IOException {
        GossipConfig config = GossipConfig.builder(
                        new NodeIdentity("one", 7, GossipAddress.parse("192.0.2.1:7280")), "shop")
                .signatures(new SignatureRules(form, List.of()))
                .build();
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put("zone", "s\u00fcd");
        keys.put("Role", "");
        Gossiper engine = new Gossiper(config, read(PEM), keys, new Random(1), 0); // signs as version 3
        engine.withState(state -> state.setWithTtl("lease", "mine"), 0);
        engine.handle(new Input.RoundDue(), 0);
        return engine.readClosed(state -> state.get(form.key()), 0);
    }

    @Test
    void signatureMatchesTheDocumentedLayout() throws IOException {
        assertThat(signature(SignatureForm.OWN))
                .hasValue(
                        "vETLvW0uXbDbXXt4UufeuDOMII40VInLiDlKxLt6kdU79RXQg1lMxKAdJnPZqTp3DeeEflPHGDSWJdqlxUj4wgw/r9N5poth0c7w1LXF/D0/AOBy6TTv09d67gNWwfgL");
        assertThat(signature(SignatureForm.COMPATIBLE))
                .hasValue(
                        "vETLvW0uXbDbXXt4UufeuDOMII40VInLiDlKxLt6kdWd5KWt5UDgaKIs1WDYhXNVijcylIC0fTFCeiO87EUFijKNnuaQlb5o/aX6qTcE/SoIxaEjuaO7BN1qA6pKJfkP");
    }

    @Test
    void readsPrivateKeyInCommonFormats() throws IOException {
        for (String text : List.of(
                PEM,
                "\ufeff" + PEM.replace("\n", "\r\n"),
                "# one\n" + PEM + "priv:\n",
                PRIVATE + "\n",
                base64(PRIVATE))) {
            assertThat(TrustedSigner.of(read(text).getPublic()).publicKey()).isEqualTo(PUBLIC);
        }
    }

    @Test
    void readsPublicKeyInCommonFormats() {
        for (String text : List.of(
                PUBLIC.toUpperCase(Locale.ROOT),
                base64(PUBLIC),
                "MCowBQYDK2VwAyEAvETLvW0uXbDbXXt4UufeuDOMII40VInLiDlKxLt6kdU=")) {
            assertThat(TrustedSigner.parse(text + "@a@b")).isEqualTo(new TrustedSigner(PUBLIC, Optional.of("a@b")));
        }
        for (String text : List.of("", PUBLIC.substring(1), PUBLIC + "@", "f".repeat(64), PKCS8)) {
            assertThatThrownBy(() -> TrustedSigner.parse(text))
                    .hasMessageStartingWith("must ")
                    .hasMessageNotContaining(PKCS8);
        }
    }

    @Test
    void explainsWhyFileIsNotAValidKey() {
        Map.of(
                        "",
                        "holds no Ed25519 key",
                        PEM.substring(0, 60),
                        "looks truncated",
                        pem("PUBLIC", PKCS8),
                        "holds a public key",
                        pem("ENCRYPTED PRIVATE", PKCS8),
                        "has a password",
                        pem("PRIVATE", PKCS8.replace("K2Vw", "K2Vu")),
                        "not an Ed25519 key")
                .forEach((text, why) -> assertThatThrownBy(() -> read(text))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageStartingWith(directory.toString())
                        .hasMessageContaining(why));
    }

    @Test
    void createsPrivateFileAndNeverOverwrites() throws IOException {
        Path file = directory.resolve("new");
        IdentityKeyFile.create(file);
        assertThat(IdentityKeyFile.read(file).warning()).isEmpty();
        assertThatThrownBy(() -> IdentityKeyFile.create(file)).isInstanceOf(FileAlreadyExistsException.class);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void warnsOfAWorldReadableFile() throws IOException {
        Path file = directory.resolve("open");
        IdentityKeyFile.create(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(IdentityKeyFile.read(file).warning()).get().asString().contains("can read the identity key");
    }
}
