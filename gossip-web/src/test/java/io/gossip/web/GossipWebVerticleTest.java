/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.event.MemberState;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GossipWebVerticleTest {
    private final WebFixture web = new WebFixture();

    @AfterEach
    void close() {
        web.close();
    }

    @Test
    void reloadingTlsFailsBeforeDeployment() {
        assertThat(new GossipWebVerticle().reloadTls().cause()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void namesHostAndPortWhenThePortIsInUse() {
        web.startWebOnly();
        GossipWebVerticle second = new GossipWebVerticle(new GossipWebOptions().setPort(web.port()));

        assertThatThrownBy(() -> WebFixture.await(web.vertx.deployVerticle(second)))
                .hasMessageStartingWith("cannot listen for HTTP at 127.0.0.1:" + web.port() + ": ")
                .hasMessageContaining("in use")
                .message()
                .doesNotContain("\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost"})
    void doesNotShareThePortOfTheApplicationInEitherOrder(String host) {
        int port = FreePorts.next();
        web.options.setHost(host).setPort(port);
        Supplier<Future<HttpServer>> application = () -> web.vertx
                .createHttpServer()
                .requestHandler(request -> request.response().end())
                .listen(port, host);
        HttpServer first = WebFixture.await(application.get());

        assertThatThrownBy(web::startWebOnly).hasCauseInstanceOf(BindException.class);

        WebFixture.await(first.close());
        web.startWebOnly();
        assertThatThrownBy(() -> WebFixture.await(application.get())).isInstanceOf(BindException.class);
    }

    @Test
    void twoClustersOfOneVertxDoNotShareAPort() throws IOException {
        int port = FreePorts.next();
        GossipWebOptions red = new GossipWebOptions().setPort(port).setAddressPrefix("red");
        GossipWebOptions green = new GossipWebOptions().setPort(port).setAddressPrefix("green");
        String first = WebFixture.await(web.vertx.deployVerticle(new GossipWebVerticle(red)));

        assertThatThrownBy(() -> WebFixture.await(web.vertx.deployVerticle(new GossipWebVerticle(green))))
                .hasMessageContaining(
                        "127.0.0.1:" + port + ": the HTTP server of 'red' already uses this port; set a different one");
        WebFixture.await(web.vertx.undeploy(first));
        WebFixture.await(web.vertx.deployVerticle(new GossipWebVerticle(green)));
    }

    @Test
    void aPortIsTakenUntilTheLastVerticleOfItsPrefixIsGone() throws IOException {
        int port = FreePorts.next();
        GossipWebOptions red = new GossipWebOptions().setPort(port).setAddressPrefix("red");
        GossipWebOptions green = new GossipWebOptions().setPort(port).setAddressPrefix("green");
        String first = WebFixture.await(web.vertx.deployVerticle(new GossipWebVerticle(red)));
        String second = WebFixture.await(web.vertx.deployVerticle(new GossipWebVerticle(red)));

        WebFixture.await(web.vertx.undeploy(first));
        assertThatThrownBy(() -> WebFixture.await(web.vertx.deployVerticle(new GossipWebVerticle(green))))
                .hasMessageContaining("the HTTP server of 'red' already uses this port");

        WebFixture.await(web.vertx.undeploy(second));
        WebFixture.await(web.vertx.deployVerticle(new GossipWebVerticle(green)));
    }

    @Test
    void namesTheHostThatCannotBeBound() {
        GossipWebVerticle foreign = new GossipWebVerticle(new GossipWebOptions()
                .setHost("no-such-host.invalid")
                .setSecurity(new WebSecurityOptions()
                        .setTokens(List.of(new AccessToken("reader-0123456789", TokenRole.READ)))));

        assertThatThrownBy(() -> WebFixture.await(web.vertx.deployVerticle(foreign)))
                .hasMessageStartingWith("cannot listen for HTTP at no-such-host.invalid:10000: ");
    }

    @Test
    void takesItsOptionsFromTheDeployment() {
        web.node.with(member(SELF, MemberState.LIVE, 1));
        WebFixture.await(web.node.serve());
        GossipWebVerticle configured = new GossipWebVerticle();
        JsonObject config = new JsonObject().put("port", 0).put("setKeyByGet", false);

        WebFixture.await(web.vertx.deployVerticle(configured, new DeploymentOptions().setConfig(config)));

        int port = configured.actualPort();
        assertThat(port).isPositive();
        var refused = WebFixture.await(
                web.client.get(port, "127.0.0.1", "/set_kv?key=k&value=v").send());
        assertThat(refused.statusCode()).isEqualTo(405);
        assertThat(refused.getHeader("Allow")).isEqualTo("POST, PUT, OPTIONS");
        assertThat(WebFixture.await(web.client
                                .request(HttpMethod.PUT, port, "127.0.0.1", "/set_kv?key=k&value=v")
                                .send())
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void rejectsUnknownOptions() {
        DeploymentOptions options = new DeploymentOptions().setConfig(new JsonObject().put("prot", 1));

        assertThatThrownBy(() -> WebFixture.await(web.vertx.deployVerticle(new GossipWebVerticle(), options)))
                .hasMessageContaining("unknown option 'prot'");
    }

    @Test
    void undeployingClosesAllConnectionsAndFreesThePort() {
        web.node.with(member(SELF, MemberState.LIVE, 1));
        web.start();
        int port = web.port();
        NetClient client = web.vertx.createNetClient(); // a garbage-collected client closes its connections
        NetSocket idle = WebFixture.await(client.connect(port, "127.0.0.1"));
        AtomicBoolean closed = new AtomicBoolean();
        idle.closeHandler(nothing -> closed.set(true));
        web.get("/");

        String deployment = web.vertx.deploymentIDs().iterator().next();
        assertThat(closed).isFalse();
        WebFixture.await(web.vertx.undeploy(deployment));

        WebFixture.await("the idle connection is closed", closed::get);
        assertThat(Waiting.failure(client.connect(port, "127.0.0.1"))).isInstanceOf(ConnectException.class);
        WebFixture.await(client.close());
        web.options.setPort(port);
        web.startWebOnly();
        assertThat(web.get("/").statusCode()).isEqualTo(200);
    }
}
