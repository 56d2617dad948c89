/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.CommandResult;
import io.gossip.cli.GossipProcess;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the demo on free ports. */
@Timeout(600)
@Tag("smoke")
final class DemoIT {
    private static final int MEMBERS = 5;

    @Test
    void startsFiveMembersAndPrintsTheirUrls() throws Exception {
        int http = freePorts(20_100, 0);
        int gossip = freePorts(http + MEMBERS, 0);
        InProcessMemberRunner process = new InProcessMemberRunner();
        try {
            List<String> lines = Waiting.result(new DemoCluster(process, http, gossip, 10).start());

            for (int i = 0; i < MEMBERS; i++) {
                assertThat(lines).contains("  http://127.0.0.1:" + (http + i) + "/members");
            }
            assertThat(String.join("\n", lines))
                    .contains("http://127.0.0.1:" + http + "/update_service?service_type=")
                    .contains("http://127.0.0.1:" + http + "/dashboard");
        } finally {
            Waiting.result(process.stop());
        }
    }

    @Test
    void servesTheOfferedServiceAndPrintsCommandsThatDrainAndResumeIt() throws Exception {
        int http = freePorts(22_100, 0);
        int gossip = freePorts(http + MEMBERS, 0);
        InProcessMemberRunner process = new InProcessMemberRunner();
        try {
            List<String> lines = Waiting.result(new DemoCluster(process, http, gossip, 10).start());
            awaitStates(lines, Map.of("ready", 5L));
            HttpClient client = ServiceRegistry.create(process.vertx(), "demo5").balancedClient("greeter");
            assertThat(Waiting.result(client.request(HttpMethod.GET, "/")
                                    .compose(request -> request.send().compose(HttpClientResponse::body)))
                            .toString())
                    .startsWith("Hello from demo");
            Waiting.result(client.close());

            assertThat(run(lines, "drain")).contains("is drained");
            awaitStates(lines, Map.of("ready", 4L, "drained", 1L));

            run(lines, "resume");
            awaitStates(lines, Map.of("ready", 5L));
        } finally {
            Waiting.result(process.stop());
        }
    }

    /** After a stall of the machine, offers are paused for a moment. */
    private static void awaitStates(List<String> lines, Map<String, Long> expected) {
        Waiting.until(() -> states(lines).equals(expected), () -> expected + ", but found " + states(lines));
    }

    private static Map<String, Long> states(List<String> lines) {
        return run(lines, "services")
                .lines()
                .filter(line -> line.startsWith("greeter "))
                .collect(Collectors.groupingBy(line -> line.split(" +", -1)[3], Collectors.counting()));
    }

    /** Runs a command as the demo has printed it, and returns its output. */
    private static String run(List<String> lines, String command) {
        String printed = lines.stream()
                .filter(line -> line.startsWith("  gossip " + command))
                .findFirst()
                .orElseThrow();
        return CommandResult.of((printed.substring("  gossip ".length()) + " --timeout 60s").split(" ", -1))
                .out();
    }

    @Test
    void failsWhenAPortIsInUse() throws Exception {
        int http = freePorts(21_100, 0);
        int gossip = freePorts(http + MEMBERS, 0);
        InProcessMemberRunner process = new InProcessMemberRunner();
        try (DatagramSocket taken = new DatagramSocket(loopback(gossip + 1))) {
            Future<List<String>> started = new DemoCluster(process, http, gossip, 10).start();

            assertThat(started.map("started")
                            .otherwise(Throwable::getMessage)
                            .toCompletionStage()
                            .toCompletableFuture()
                            .get(GossipProcess.MAX_WAIT_SECONDS, TimeUnit.SECONDS))
                    .contains("127.0.0.1:" + taken.getLocalPort())
                    .contains("is in use")
                    .doesNotContain("--");
        } finally {
            Waiting.result(process.stop());
        }
    }

    /** Returns the first of five consecutive ports that are free for UDP and TCP. */
    private static int freePorts(int from, int found) {
        int candidate = from + found;
        if (found == MEMBERS) {
            return from;
        }
        try (DatagramSocket udp = new DatagramSocket(loopback(candidate));
                ServerSocket tcp = new ServerSocket(candidate, 1, InetAddress.getLoopbackAddress())) {
            return freePorts(from, udp.isBound() && tcp.isBound() ? found + 1 : 0);
        } catch (IOException e) {
            return freePorts(candidate + 1, 0);
        }
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
