/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.console.Failures;
import io.gossip.config.internal.file.RegularFile;
import io.gossip.config.internal.text.Redaction;
import io.gossip.transport.HostPort;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.TokenRole;
import io.gossip.web.WebOptionTable;
import io.gossip.web.WebSecurityOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code gossip node} that say how HTTP is served, and to whom. */
final class HttpOptions {
    @Option(
            names = "--http-advertise-addr",
            paramLabel = "HOST:PORT",
            description =
                    "where other members reach this one by HTTP (default: the advertised host with the HTTP port)")
    @Nullable
    HostPort advertiseAddr;

    @Option(
            names = "--read-token-file",
            paramLabel = "FILE",
            description = "tokens, one a line, whose bearers may read (default: none)")
    @Nullable
    Path readTokenFile;

    @Option(
            names = "--write-token-file",
            paramLabel = "FILE",
            description =
                    "tokens, one a line, whose bearers may read and write; with either file nobody else may (default:"
                            + " none)")
    @Nullable
    Path writeTokenFile;

    @Option(
            names = "--set-kv-by-post-only",
            description = "whether GET /set_kv is refused with 405 and only POST and PUT write (default: false)")
    boolean setKeyByPostOnly;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "PEM certificate chain; read again when it changes (default: no TLS)")
    @Nullable
    Path tlsCertificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "PEM private key, RSA or EC (default: no TLS)")
    @Nullable
    Path tlsKey;

    @Mixin
    TableOptions table = new TableOptions(
            WebOptionTable.OPTIONS,
            Set.of(
                    "host",
                    "port",
                    "addressPrefix",
                    "setKeyByGet",
                    "gossipIntervalMillis",
                    "advertiseAddress",
                    "security"));

    @Mixin
    TableOptions security =
            new TableOptions(WebOptionTable.SECURITY_OPTIONS, Set.of("tokens", "tlsCertificatePath", "tlsKeyPath"));

    /**
     * The options of a web interface that listens at an address.
     *
     * @param refusals is told what is wrong; caused by an {@link IOException} if a file cannot be read
     */
    GossipWebOptions web(HostPort listen, Refusals refusals) {
        GossipWebOptions web = new GossipWebOptions(table.given(refusals).put("security", security.given(refusals)))
                .setHost(listen.host())
                .setPort(listen.port())
                .setSetKeyByGet(!setKeyByPostOnly);
        refusals.check(
                "--http-advertise-addr",
                () -> web.setAdvertiseAddress(advertiseAddr == null ? null : advertiseAddr.toString()));
        List<AccessToken> tokens = new ArrayList<>();
        addTokens(tokens, readTokenFile, TokenRole.READ, refusals);
        addTokens(tokens, writeTokenFile, TokenRole.WRITE, refusals);
        tls(web.getSecurity().setTokens(tokens), refusals);
        return web;
    }

    private void tls(WebSecurityOptions security, Refusals refusals) {
        Path certificate = tlsCertificate;
        Path key = tlsKey;
        if (certificate != null) {
            reading("--tls-cert", certificate, refusals, () -> RegularFile.require(certificate));
        }
        if (key != null) {
            reading("--tls-key", key, refusals, () -> RegularFile.require(key));
        }
        if ((certificate == null) != (key == null)) {
            refusals.refuse(key == null ? "--tls-cert" : "--tls-key", "give both --tls-cert and --tls-key, or neither");
        } else if (certificate != null && key != null) {
            security.setTls(certificate.toString(), key.toString());
        }
    }

    /** {@return the option that names the file of the tokens with a role} */
    static String tokenFileOption(TokenRole role) {
        return switch (role) {
            case READ -> "--read-token-file";
            case WRITE -> "--write-token-file";
        };
    }

    private static void addTokens(List<AccessToken> tokens, @Nullable Path file, TokenRole role, Refusals refusals) {
        if (file != null) {
            String option = tokenFileOption(role);
            reading(option, file, refusals, () -> {
                List<String> lines = RegularFile.text(file).lines().toList();
                if (lines.stream().allMatch(String::isBlank)) {
                    refusals.refuse(option, "there is no token in " + file);
                }
                for (int i = 0; i < lines.size(); i++) {
                    if (!lines.get(i).isBlank()) {
                        addToken(tokens, lines.get(i).strip(), role, file + ":" + (i + 1), refusals);
                    }
                }
            });
        }
    }

    private static void addToken(
            List<AccessToken> tokens, String token, TokenRole role, String where, Refusals refusals) {
        try {
            tokens.add(new AccessToken(token, role));
        } catch (IllegalArgumentException malformed) {
            refusals.refuse(tokenFileOption(role), where + ": " + malformed.getMessage());
        }
    }

    private interface Reading {
        void run() throws IOException;
    }

    private static void reading(String option, Path file, Refusals refusals, Reading reading) {
        refusals.check(option, () -> {
            try {
                reading.run();
            } catch (IOException unreadable) {
                throw new RefusedOption(
                        option,
                        Redaction.ofFile(file, "cannot read " + file + ": " + Failures.reason(unreadable)),
                        unreadable);
            }
        });
    }
}
