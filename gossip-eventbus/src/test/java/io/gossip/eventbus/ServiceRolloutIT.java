/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.eventbus.RolloutProgram.Setup;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.MemberJvm;
import io.gossip.testkit.Network;
import io.gossip.testkit.Programs;
import io.gossip.testkit.Waiting;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replaces, kills and disconnects the providers of a service while others call it with POSTs and gRPC. Each member is a process in
 * its own network namespace, with a secret and the recommended defaults. The system property {@code rollout.replacements} sets the length.
 */
@Tag("long")
class ServiceRolloutIT {
    private static final int REPLACEMENTS = Integer.getInteger("rollout.replacements", 3);
    private static final int PROVIDERS = 3;

    /** How late a timer may fire on a busy machine. {@code ServiceClientTest} checks the exact limit in virtual time. */
    private static final long TIMER_SLACK_MILLIS = 2_000;

    private record Outcome(String id, String sentTo, String failure, long millis) {}

    private final Set<String> open = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> handled = new ConcurrentHashMap<>();
    private final Map<String, Outcome> outcomes = new ConcurrentHashMap<>();

    @ParameterizedTest
    @EnumSource(Setup.class)
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aRolloutFailsNoRequestAndACrashOnlySentOnes(Setup setup) throws IOException {
        // A run that asks for a length must not pass by being skipped.
        assumeTrue(
                Network.isAvailable() || System.getProperty("rollout.replacements") != null,
                "needs network namespaces");
        try (Network network = Network.switched();
                Cluster<Jvm> cluster = new Cluster<>("service-rollout", setup.name())) {
            writeSecrets(cluster.directory());
            List<Jvm> callers = IntStream.range(0, setup.callers)
                    .mapToObj(host -> start(network, cluster, setup, "caller", host))
                    .toList();
            List<Jvm> providers = new ArrayList<>();
            while (providers.size() < PROVIDERS) {
                providers.add(start(network, cluster, setup, "provider", setup.callers + providers.size()));
            }
            callers.forEach(caller -> caller.command("start"));
            providers.forEach(provider -> provider.awaitEveryClient(setup));
            awaitOutcomes(setup.callers * setup.callsPerSecond * RolloutProgram.RAMP_SECONDS / 2);

            for (int i = 0; i < REPLACEMENTS; i++) {
                Jvm old = providers.remove(0);
                old.terminate();
                old.awaitEnd();
                // In turns, the successor has the same name and address, or new ones.
                Jvm successor = start(
                        network, cluster, setup, "provider", i % 2 == 0 ? old.host : setup.callers + PROVIDERS + i);
                successor.awaitEveryClient(setup);
                providers.add(successor);
            }
            assertThat(failures(cluster, callers, REPLACEMENTS + " replacements"))
                    .isEmpty();

            for (String fault : List.of("kill", "lost machine")) {
                callers.forEach(caller -> caller.command("start"));
                awaitOutcomes(150);
                Jvm victim = providers.remove(0);
                if (fault.equals("lost machine")) {
                    network.disconnect(victim.host);
                }
                victim.kill();
                awaitOutcomes(fault.equals("kill") ? 500 : 2_000);
                assertThat(failures(cluster, callers, fault))
                        .allMatch(failed -> failed.sentTo.equals(network.address(victim.host)));
            }
        }
    }

    private static void writeSecrets(Path directory) throws IOException {
        byte[] secret = new byte[32];
        new Random(1).nextBytes(secret);
        Files.writeString(
                directory.resolve(RolloutProgram.SECRET), Base64.getEncoder().encodeToString(secret));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        Collections.addAll(command, "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "EC", "-dname", "CN=test");
        Collections.addAll(command, "-ext", "san=dns:" + RolloutProgram.CERTIFIED_NAME);
        Collections.addAll(
                command,
                "-keystore",
                directory.resolve(RolloutProgram.KEY_STORE).toString());
        Collections.addAll(command, "-storepass", RolloutProgram.PASSWORD);
        Programs.run(command);
    }

    private void awaitOutcomes(int more) {
        int count = outcomes.size() + more;
        Waiting.until(() -> outcomes.size() >= count, outcomes::size);
    }

    /** Ends the load, checks what holds in every phase, and returns the failed requests of this one. */
    private List<Outcome> failures(Cluster<Jvm> cluster, List<Jvm> callers, String phase) {
        callers.forEach(caller -> caller.command("stop"));
        Waiting.until(open::isEmpty, () -> open);
        List<Outcome> all = List.copyOf(outcomes.values());
        all.forEach(outcome -> outcomes.remove(outcome.id));
        List<Outcome> failed =
                all.stream().filter(outcome -> !outcome.failure.isEmpty()).toList();
        long slowest = all.stream().mapToLong(Outcome::millis).max().orElseThrow();
        cluster.report(phase + ": " + failed.size() + " of " + all.size() + " requests failed, and the slowest took "
                + slowest + " ms");

        assertThat(handled.values()).as("how often a request was handled").containsOnly(1);
        assertThat(slowest).isLessThan(RolloutProgram.TIMEOUT_MILLIS + TIMER_SLACK_MILLIS);
        return failed;
    }

    private Jvm start(Network network, Cluster<Jvm> cluster, Setup setup, String role, int host) {
        String name = role + host;
        List<String> arguments = List.of(
                name,
                network.address(host) + ":10000",
                network.address(0) + ":10000",
                cluster.directory().toString(),
                setup.name());
        List<String> command = MemberJvm.command(
                List.of("-Xmx128m"), System.getProperty("java.class.path"), RolloutProgram.class, arguments);
        return cluster.add(name, log -> new Jvm(name, host, network.at(host, command), log))
                .started();
    }

    private final class Jvm extends MemberJvm {
        private final int host;
        private final Set<String> clients = ConcurrentHashMap.newKeySet();

        Jvm(String name, int host, List<String> command, Path log) {
            super(name, command, log, Duration.ofSeconds(Waiting.TIMEOUT_SECONDS));
            this.host = host;
            listen(this::onEvent, () -> {});
        }

        Jvm started() {
            readiness();
            return this;
        }

        void command(String command) {
            call(command, new JsonObject());
        }

        /** Waits until this provider has had a POST and a gRPC call from each caller. */
        void awaitEveryClient(Setup setup) {
            Waiting.until(() -> clients.size() == 2 * setup.callers, () -> name() + " was called by " + clients);
        }

        private void onEvent(JsonObject event) {
            if (event.containsKey("handled")) {
                String id = event.getString("handled");
                handled.merge(id, 1, Integer::sum);
                clients.add(id.substring(0, id.lastIndexOf('/')));
            } else if (event.containsKey("begun")) {
                open.add(event.getString("begun"));
            } else {
                String id = event.getString("id");
                outcomes.put(
                        id,
                        new Outcome(
                                id, event.getString("sentTo"), event.getString("failure"), event.getLong("millis")));
                open.remove(id);
            }
        }
    }
}
