/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.testkit.Waiting.failure;
import static io.gossip.testkit.Waiting.result;
import static io.gossip.web.WebFixture.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.CredentialFiles;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No setter, copy or JSON form of {@link GossipWebOptions#ofProcess} silently drops a token or TLS. */
class ProcessGuardsIT {
    private static final String READER = "reader-0123456789";
    private static final String OF_CODE = "in-code-0123456789";
    private static final String MEMBERS = "/api/v1/members";
    private static final String FINDING = "security_overridden";

    @TempDir
    static Path tls;

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(
            vertx,
            new WebClientOptions()
                    .setTrustOptions(new PemTrustOptions()
                            .addCertPath(tls.resolve("cert").toString())));
    private final CapturedWarnings warnings = new CapturedWarnings("io.gossip.web");
    private final Map<String, String> variables = new HashMap<>();

    /** The ways in which options reach a verticle. */
    enum Way {
        OBJECT,
        COPY,
        JSON,
        SERVER_COPY,
        SERVER_JSON,
        DEPLOYMENT_CONFIG
    }

    @BeforeAll
    static void makeCertificate() throws Exception {
        PemPair pair = PemPair.make(tls, "EC");
        Files.writeString(tls.resolve("cert"), pair.certificate());
        CredentialFiles.write(tls.resolve("key"), pair.key());
    }

    @BeforeEach
    void start() throws IOException {
        variables.put("GOSSIP_LISTEN_ADDR", "127.0.0.1:0");
        variables.put("GOSSIP_TLS_CERT", tls.resolve("cert").toString());
        variables.put("GOSSIP_TLS_KEY", tls.resolve("key").toString());
        variables.put(
                "GOSSIP_READ_TOKEN_FILE",
                CredentialFiles.write(directory.resolve("readers"), READER + "\n")
                        .toString());
        variables.put("GOSSIP_HEALTH_NEEDS_TOKEN", "true");
        variables.put("GOSSIP_ALLOWED_HOST", "shop.example");
        GossipOptions member = new GossipOptions();
        member.getNode().setListenAddress("127.0.0.1:0");
        result(vertx.deployVerticle(new GossipVerticle(member)));
    }

    @AfterEach
    void close() {
        warnings.close();
        result(vertx.close());
    }

    @ParameterizedTest
    @EnumSource
    void everyFormKeepsTlsAndTheTokens(Way way) {
        GossipWebVerticle web = result(deploy(way, options()));

        assertGuarded(web, way.name());
        assertThat(web.options()).isEqualTo(options());
        assertThat(web.options().toJson().encode()).doesNotContain(READER);
        assertThat(warnings.lines()).isEmpty();
        assertThat(findings(web, true, READER)).doesNotContain(FINDING);
    }

    @ParameterizedTest
    @EnumSource
    void noFormStartsBeyondTheLoopbackWithoutTokens(Way way) {
        variables.remove("GOSSIP_READ_TOKEN_FILE");

        assertThat(failure(deploy(way, options().setHost("0.0.0.0"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("read-token-file");
    }

    @ParameterizedTest
    @EnumSource
    void noFormStartsBeyondTheLoopbackWithReplacedSecurityOptions(Way way) {
        assertThat(failure(deploy(way, options().setHost("0.0.0.0").setSecurity(new WebSecurityOptions()))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("GOSSIP_TLS_CERT", "GOSSIP_HEALTH_NEEDS_TOKEN", "GOSSIP_ALLOWED_HOST");
    }

    @ParameterizedTest
    @EnumSource
    void noFormStartsBeyondTheLoopbackWithTokensFromCodeInPlaceOfTheFile(Way way) {
        assertThat(failure(deploy(way, withTokenFromCode().setHost("0.0.0.0"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("GOSSIP_READ_TOKEN_FILE")
                .hasMessageNotContaining(OF_CODE);
    }

    @Test
    void beyondTheLoopbackAReconfigurationCannotDropTheTokenFile() {
        GossipWebVerticle web = result(deploy(Way.OBJECT, options().setHost("0.0.0.0")));

        assertThat(failure(web.reconfigure(withTokenFromCode()))).hasMessageContaining("GOSSIP_READ_TOKEN_FILE");

        assertGuarded(web, "after the refusal");
    }

    @ParameterizedTest
    @EnumSource
    void everyFormReportsReplacedSecurityOptionsAndKeepsTheTokens(Way way) {
        GossipWebVerticle web = result(deploy(way, options().setSecurity(new WebSecurityOptions())));

        assertThat(warnings.lines())
                .singleElement()
                .asString()
                .contains("GOSSIP_TLS_CERT", "GOSSIP_HEALTH_NEEDS_TOKEN", "GOSSIP_ALLOWED_HOST");
        assertThat(get(web, false, MEMBERS, "").statusCode()).isEqualTo(401);
        assertThat(get(web, false, MEMBERS, READER).statusCode()).isEqualTo(200);
        assertThat(findings(web, false, READER)).contains(FINDING, "tls-cert (GOSSIP_TLS_CERT)");
    }

    @ParameterizedTest
    @EnumSource
    void everyFormKeepsTokensFromCodeAndReportsTheIgnoredFile(Way way) {
        GossipWebVerticle web = result(deploy(way, withTokenFromCode()));

        assertThat(warnings.lines())
                .singleElement()
                .asString()
                .contains("GOSSIP_READ_TOKEN_FILE")
                .doesNotContain(OF_CODE);
        assertThat(get(web, true, MEMBERS, READER).statusCode()).isEqualTo(401);
        assertThat(get(web, true, MEMBERS, OF_CODE).statusCode()).isEqualTo(200);
        assertThat(findings(web, true, OF_CODE)).contains(FINDING);
    }

    /** Finds the setters by reflection, so that it covers those of later releases. */
    @Test
    void aSetterThatRestoresADefaultKeepsTheGuardsOrIsReported() throws ReflectiveOperationException {
        List<String> reported = new ArrayList<>();
        for (Object defaults : List.of(new GossipWebOptions().setPort(0), new WebSecurityOptions())) {
            for (Method setter : defaults.getClass().getMethods()) {
                if (!setter.getName().startsWith("set") || setter.getParameterCount() != 1) {
                    continue;
                }
                String getter = (setter.getParameterTypes()[0] == boolean.class ? "is" : "get")
                        + setter.getName().substring(3);
                GossipWebOptions options = options();
                setter.invoke(
                        defaults instanceof GossipWebOptions ? options : options.getSecurity(),
                        defaults.getClass().getMethod(getter).invoke(defaults));
                int before = warnings.lines().size();

                GossipWebVerticle web = result(deploy(Way.JSON, options));

                if (warnings.lines().size() > before) {
                    reported.add(setter.getName());
                } else {
                    assertGuarded(web, setter.getName());
                }
            }
        }
        assertThat(reported).containsExactlyInAnyOrder("setSecurity", "setHealthNeedsToken", "setAllowedHosts");
    }

    /** The block of {@code operations/security.md}. */
    @Test
    void aChangeInPlaceKeepsTheGuards() {
        Properties before = (Properties) System.getProperties().clone();
        variables.remove("GOSSIP_ALLOWED_HOST");
        variables.forEach((name, value) -> System.setProperty(
                name.toLowerCase(Locale.ROOT).replaceFirst("_", ".").replace('_', '-'), value));
        try {
            GossipWebOptions options = GossipWebOptions.ofProcess();
            options.getSecurity().setAllowedHosts(List.of("shop.example"));
            GossipWebVerticle web = new GossipWebVerticle(options);
            result(vertx.deployVerticle(web));

            assertGuarded(web, "changed in place");
            assertThat(warnings.lines()).isEmpty();
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void theJsonFormFollowsItsTokenFile() throws IOException {
        GossipWebVerticle web = result(deploy(Way.DEPLOYMENT_CONFIG, options()));
        assertGuarded(web, "before the revocation");

        CredentialFiles.write(directory.resolve("readers"), "# revoked\n");

        await("the token is revoked", () -> get(web, true, MEMBERS, READER).statusCode() == 401);
    }

    @Test
    void onTheLoopbackReconfigurationsReportADroppedSettingOnce() {
        GossipWebVerticle web = result(deploy(Way.OBJECT, options()));

        result(web.reconfigure(withTokenFromCode()));
        result(web.reconfigure(withTokenFromCode().setMaxEventStreams(1)));

        assertThat(warnings.lines()).singleElement().asString().contains("GOSSIP_READ_TOKEN_FILE");
    }

    @Test
    void anotherServerOfTheMemberListsTheFindingWhileItApplies() {
        GossipWebVerticle other = result(deploy(Way.OBJECT, new GossipWebOptions().setPort(0)));
        GossipWebVerticle web = result(deploy(Way.OBJECT, options()));

        result(web.reconfigure(withTokenFromCode()));
        assertThat(findings(other, false, "")).contains(FINDING);

        result(web.reconfigure(options()));
        assertThat(findings(other, false, "")).doesNotContain(FINDING);

        result(web.reconfigure(withTokenFromCode()));
        result(vertx.undeploy(web.deploymentID()));
        assertThat(findings(other, false, "")).doesNotContain(FINDING);
    }

    @Test
    void aReconfigurationSaysThatOtherTokenFilesNeedARestart() {
        GossipWebVerticle web = result(deploy(Way.OBJECT, options()));
        assertThat(result(web.reconfigure(options())).needRestart()).isEmpty();

        variables.put("GOSSIP_WRITE_TOKEN_FILE", "writers");

        assertThat(result(web.reconfigure(options())).needRestart()).containsExactly("ofProcess");
    }

    @Test
    void securityOptionsThatMoveToOtherOptionsStayClosedAndSayWhy() {
        GossipWebVerticle web = result(deploy(
                Way.OBJECT,
                new GossipWebOptions().setPort(0).setSecurity(options().getSecurity())));

        assertThat(get(web, true, MEMBERS, "").statusCode()).isEqualTo(401);
        assertThat(warnings.lines()).singleElement().asString().contains("GossipWebOptions.ofProcess()");
    }

    @Test
    void aTokenInPlaceOfAPathStaysOutOfTheTextForm() {
        variables.put("GOSSIP_READ_TOKEN_FILE", READER);

        assertThat(options() + " " + new GossipServerOptions().setWeb(options()))
                .doesNotContain(READER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "{\"readTokenFile\":7}", "{\"readTokens\":\"a\"}", "{\"security\":[]}"})
    void damagedSettingsInTheJsonFormAreRejected(String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new GossipWebOptions(new JsonObject("{\"ofProcess\":" + value + "}")));
    }

    private GossipWebOptions options() {
        return HttpSettings.read(new ProcessSettings(variables, Properties::new));
    }

    private GossipWebOptions withTokenFromCode() {
        GossipWebOptions options = options();
        options.getSecurity().setTokens(List.of(new AccessToken(OF_CODE, TokenRole.READ)));
        return options;
    }

    private Future<GossipWebVerticle> deploy(Way way, GossipWebOptions options) {
        JsonObject json = new JsonObject(options.toJson().encode());
        GossipServerOptions server = new GossipServerOptions().setWeb(options);
        GossipWebVerticle web = switch (way) {
            case OBJECT -> new GossipWebVerticle(options);
            case COPY -> new GossipWebVerticle(new GossipWebOptions(options));
            case JSON -> new GossipWebVerticle(new GossipWebOptions(json));
            case SERVER_COPY -> new GossipWebVerticle(new GossipServerOptions(server).effectiveWebOptions());
            case SERVER_JSON -> new GossipWebVerticle(new GossipServerOptions(server.toJson()).effectiveWebOptions());
            case DEPLOYMENT_CONFIG -> new GossipWebVerticle();
        };
        return vertx.deployVerticle(web, new DeploymentOptions().setConfig(way == Way.DEPLOYMENT_CONFIG ? json : null))
                .map(web);
    }

    private void assertGuarded(GossipWebVerticle web, String description) {
        assertThat(List.of(
                        get(web, true, MEMBERS, READER),
                        get(web, true, MEMBERS, ""),
                        get(web, true, "/health/live", "")))
                .as(description)
                .extracting(HttpResponse::statusCode)
                .containsExactly(200, 401, 401);
    }

    private String findings(GossipWebVerticle web, boolean isTls, String token) {
        HttpResponse<Buffer> response = get(web, isTls, "/api/v1/findings", token);
        assertThat(response.statusCode()).isEqualTo(200);
        return response.bodyAsString();
    }

    private HttpResponse<Buffer> get(GossipWebVerticle web, boolean isTls, String path, String token) {
        HttpRequest<Buffer> request =
                client.get(web.actualPort(), "127.0.0.1", path).ssl(isTls);
        return result((token.isEmpty() ? request : request.bearerTokenAuthentication(token)).send());
    }
}
