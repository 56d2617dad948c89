/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.transport.internal.option.HttpOptionTable.LISTEN_ADDRESS;
import static io.gossip.transport.internal.option.HttpOptionTable.READ_TOKEN_FILE;
import static io.gossip.transport.internal.option.HttpOptionTable.TLS_CERTIFICATE;
import static io.gossip.transport.internal.option.HttpOptionTable.TLS_KEY;
import static io.gossip.transport.internal.option.HttpOptionTable.WRITE_TOKEN_FILE;

import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.node.ClusteredVertxMarker;
import io.gossip.transport.internal.security.CredentialEntries;
import io.gossip.transport.internal.security.CredentialFile;
import io.gossip.transport.internal.security.TlsKeyPair;
import io.gossip.web.internal.diagnosis.Finding;
import io.gossip.web.internal.diagnosis.ServerNote;
import io.gossip.web.internal.settings.TokenFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides who may use a web verticle that has the {@linkplain GossipWebOptions#ofProcess options of the process}, or whose process has
 * tokens in variables.
 *
 * <p>Its own tokens come from code, or else from the token files. Those of the variables always apply. Beside a cluster manager, it serves the same member as the
 * admin server, and must not be a way around that server's tokens. If those are set, they are therefore an upper bound, and
 * apply unchanged unless the verticle has tokens of its own. The result is computed from the current options and files, so no
 * reconfiguration or reload can drop one of the rules.
 */
final class ProcessAccess {
    private static final Logger LOG = VertxAwareLoggerFactory.of(ProcessAccess.class);
    private static final String SERVER = "The HTTP API";
    private static final String VARIABLE_PREFIX = "GOSSIP_";

    private final Vertx vertx;
    private final HttpSettings settings;
    private final TokenFiles<TokenRole> own = new TokenFiles<>(SERVER);
    private final TokenFiles<TokenRole> admin = new TokenFiles<>(SERVER);
    private final ServerNote note = new ServerNote();

    /** Reads the files. Blocks, and throws an {@link IllegalArgumentException} that names an unusable setting. */
    ProcessAccess(Vertx vertx, HttpSettings settings, GossipWebOptions options) {
        this.vertx = vertx;
        this.settings = settings;
        own.add(
                        vertx,
                        CredentialVariable.READ_TOKEN,
                        settings.source(READ_TOKEN_FILE),
                        settings.file(READ_TOKEN_FILE),
                        TokenRole.READ)
                .add(
                        vertx,
                        CredentialVariable.WRITE_TOKEN,
                        settings.source(WRITE_TOKEN_FILE),
                        settings.file(WRITE_TOKEN_FILE),
                        TokenRole.WRITE);
        if (ClusteredVertxMarker.isIn(vertx)) {
            GossipNode manager = ClusteredVertxMarker.node(vertx, GossipNode.class)
                    .orElseThrow(
                            () -> new IllegalStateException(
                                    "the node of the cluster manager is not running: deploy the web verticle after Vert.x is clustered and before it closes"));
            admin.addAdminTokens(vertx, manager.options(), TokenRole.READ, TokenRole.WRITE);
        }
        checkTls(options.getSecurity());
        warnIfRestricted(options);
    }

    /** Returns whether the process has tokens of the HTTP API in variables, which apply whatever the options are. */
    static boolean hasVariables(Vertx vertx) {
        Map<String, String> variables = Environment.of(vertx).settings().variables();
        return Stream.of(CredentialVariable.READ_TOKEN, CredentialVariable.WRITE_TOKEN)
                .anyMatch(name -> CredentialEntries.of(name, variables) != null);
    }

    /** Reports the settings that the options drop, which only a server on the loopback may do. Logs only what has changed. */
    void review(GossipWebOptions options, String remedy) {
        List<String> dropped =
                settings.droppedBy(options).stream().map(ProcessAccess::withKey).toList();
        if (dropped.isEmpty()) {
            note.clear();
            return;
        }
        String what = "HTTP API at " + options.address() + " ignores " + String.join(", ", dropped)
                + ", because code or JSON overrides the settings";
        String advice = remedy + ", or remove these settings";
        String clause = Character.toLowerCase(advice.charAt(0)) + advice.substring(1);
        if (note.set(new Finding("security_overridden", Finding.Level.NOTE, "the " + what, clause))) {
            LOG.log(Level.WARNING, "The " + what + ". " + advice);
        }
    }

    // A property or a line of a file already contains the key, under which the manual lists the setting.
    private static String withKey(String source) {
        return source.startsWith(VARIABLE_PREFIX)
                ? source.substring(VARIABLE_PREFIX.length())
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '-') + " (" + source + ")"
                : source;
    }

    private void checkTls(WebSecurityOptions security) {
        String certificate = settings.file(TLS_CERTIFICATE);
        if (certificate != null && certificate.equals(security.getTlsCertificatePath())) {
            try {
                TlsKeyPair.of(
                        vertx,
                        CredentialFile.read(Path.of(certificate), CredentialFile.Kind.CERTIFICATES),
                        CredentialFile.read(
                                Path.of(Objects.requireNonNull(security.getTlsKeyPath())), CredentialFile.Kind.TLS_KEY),
                        null);
            } catch (IllegalStateException unusable) {
                throw new IllegalArgumentException(
                        settings.source(TLS_CERTIFICATE) + " and " + settings.source(TLS_KEY) + ": "
                                + unusable.getMessage(),
                        unusable);
            }
        }
    }

    private void warnIfRestricted(GossipWebOptions options) {
        if (!effective(options).getSecurity().getTokens().containsAll(ownTokens(options))) {
            LOG.log(
                    Level.WARNING,
                    "The HTTP API refuses or restricts some of its own tokens, because it grants nothing that the"
                            + " admin server's tokens would refuse. Add them to admin-read-token-file or admin-write-token-file");
        }
    }

    /** Returns the failure to bind the port, with the setting to change. */
    Throwable withSource(Throwable failure, GossipWebOptions options) {
        return new IllegalStateException(addressSource(options) + ": " + failure.getMessage(), failure);
    }

    /** Returns the setting that holds the address. */
    String addressSource(GossipWebOptions options) {
        return options.address().equals(settings.address())
                ? settings.source(LISTEN_ADDRESS)
                : "the address in GossipWebOptions";
    }

    /** Returns a copy of the options with the tokens that apply now. */
    GossipWebOptions effective(GossipWebOptions options) {
        List<AccessToken> tokens = ownTokens(options);
        boolean hasOwn =
                own.areRequired() || !tokens.isEmpty() || options.getSecurity().isTokenRequired();
        if (admin.areRequired()) {
            List<AccessToken> bound = admin.current(AccessToken::new);
            tokens = hasOwn ? within(bound, tokens) : bound;
        }
        GossipWebOptions copy = new GossipWebOptions(options);
        copy.getSecurity().setTokens(tokens).setTokenRequired(hasOwn || admin.areRequired());
        return copy;
    }

    private List<AccessToken> ownTokens(GossipWebOptions options) {
        List<AccessToken> ofCode = options.getSecurity().getTokens();
        if (ofCode.isEmpty()) {
            return own.current(AccessToken::new);
        }
        // If a token is listed twice, the later role counts.
        return Stream.of(ofVariable(TokenRole.READ), ofCode, ofVariable(TokenRole.WRITE))
                .flatMap(List::stream)
                .toList();
    }

    private List<AccessToken> ofVariable(TokenRole role) {
        return own.ofVariable(role).stream()
                .map(token -> new AccessToken(token, role))
                .toList();
    }

    private static List<AccessToken> within(List<AccessToken> bound, List<AccessToken> tokens) {
        return tokens.stream()
                .map(token -> bound.contains(token) ? token : new AccessToken(token.token(), TokenRole.READ))
                .filter(token ->
                        bound.stream().anyMatch(allowed -> allowed.token().equals(token.token())))
                .toList();
    }

    /** Calls {@code apply} on the current context whenever a token file has changed. */
    void watch(Supplier<Future<?>> apply) {
        own.watch(vertx, apply);
        admin.watch(vertx, apply);
    }

    /** Makes a rejected token file a problem of the member, and a dropped setting one of its findings. */
    void reportTo(GossipNode node) {
        ReloadHealth.attach(node, own);
        ReloadHealth.attach(node, admin);
        note.attach(node);
    }

    void close() {
        note.detach();
        own.close();
        admin.close();
    }
}
