/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cluster.internal.vertx.BusHooks;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.test.tls.Cert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members on a JVM that refuses to write final fields. The injected refusal is the exception that JEP 500 specifies. */
@Timeout(120)
class FinalFieldsIT {
    private static final Logger LOG = Logger.getLogger(GossipClusterManager.class.getName());
    private static final String FLAG = "--enable-final-field-mutation=ALL-UNNAMED";
    private static final Set<String> ALL = Set.of("options", "client", "nodeSelector");

    private final List<Vertx> running = new ArrayList<>();
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final List<String> logged = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory = Path.of("unset");

    @AfterEach
    void close() {
        LOG.setFilter(null);
        running.forEach(vertx -> vertx.close().await());
    }

    @Test
    void eachFieldIsWrittenOnce() throws IOException {
        start(withSecret().setBusPort(FreePorts.next()), new EventBusOptions(), Set.of());

        assertThat(written).containsExactlyInAnyOrderElementsOf(ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"options", "client"})
    void aMemberWithASecretDoesNotStartAndFreesItsAddress(String field) throws IOException {
        GossipNodeOptions options = withSecret().setListenAddress("127.0.0.1:" + FreePorts.next());

        assertThatThrownBy(() -> start(options, new EventBusOptions(), Set.of(field)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("shared secret", FLAG);
        start(options, new EventBusOptions(), Set.of());
    }

    @Test
    void aMemberWithABusPortDoesNotStart() {
        assertThatThrownBy(() -> start(options().setBusPort(FreePorts.next()), new EventBusOptions(), ALL))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("bus-port", FLAG);
    }

    @Test
    void thePortAndTlsOfTheEventBusOptionsNeedNoPatch() throws IOException {
        int port = FreePorts.next();
        EventBusOptions bus = new EventBusOptions().setPort(port).setSsl(true).setKeyCertOptions(Cert.SERVER_JKS.get());

        Vertx vertx = start(withSecret().setBusPort(1), bus, ALL);

        assertThat(Objects.requireNonNull(GossipClusterManager.of(vertx).getNodeInfo())
                        .port())
                .isEqualTo(port);
    }

    @Test
    void anyOtherMemberWarnsOnceAndUsesTheConnectionsOfVertx() {
        LOG.setFilter(line -> logged.add(line.getLevel() + " " + line.getMessage()));
        Vertx patched = start(options(), new EventBusOptions(), Set.of());
        patched.eventBus()
                .consumer("echo", message -> message.reply(message.body()))
                .completion()
                .await();
        String seed = Objects.requireNonNull(GossipClusterManager.of(patched).node())
                .listenAddress()
                .toString();

        Vertx refused = start(options().addSeedNode(seed), new EventBusOptions(), ALL);

        while (!refused.eventBus()
                .request("echo", "?")
                .map(true)
                .otherwise(false)
                .await()) {
            refused.timer(10).await();
        }
        assertThat(logged)
                .filteredOn(line -> line.startsWith("WARNING") && line.contains(FLAG))
                .hasSize(1);
    }

    private static GossipNodeOptions options() {
        return new GossipNodeOptions().setListenAddress("127.0.0.1:0").setPhiThreshold(1_000);
    }

    private GossipNodeOptions withSecret() throws IOException {
        return options()
                .setSecretFile(Files.writeString(directory.resolve("secret"), "0123456789abcdef0123456789abcdef")
                        .toString());
    }

    private Vertx start(GossipNodeOptions options, EventBusOptions bus, Set<String> refused) {
        GossipClusterManager manager = new GossipClusterManager(options) {
            @Override
            BusHooks newBusHooks(Vertx vertx) {
                return new BusHooks(vertx, (field, owner, value) -> {
                    if (refused.contains(field.getName())) {
                        throw new IllegalAccessException("cannot set final field " + field);
                    }
                    written.add(field.getName());
                    field.set(owner, value);
                });
            }
        };
        Vertx vertx = Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(bus))
                .withClusterManager(manager)
                .buildClustered()
                .await();
        running.add(vertx);
        return vertx;
    }
}
