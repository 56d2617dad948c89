/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.testkit.Cluster;
import io.gossip.testkit.MemberJvm;
import io.gossip.testkit.Network;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The handle of a {@link BenchmarkMember}, which collects its events. */
final class MemberDriver extends MemberJvm {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * A request, with its send time in epoch milliseconds and its outcome: the responder of a {@link BusMember}, or the
     * milliseconds of a {@link DataMember}. A {@link DetectionMember} reports its verdicts in the same form.
     */
    record Request(long sentMillis, String outcome) {
        boolean isLost() {
            return outcome.equals(BenchmarkMember.NO_RESPONSE);
        }
    }

    private final List<Request> requests = new ArrayList<>();

    /** Starts the process, and does not wait for it. */
    MemberDriver(String name, List<String> command, Path log) {
        super(name, command, log, TIMEOUT);
        listen(this::collect, () -> {});
    }

    /** Starts a program on a host. Unlike the members of tests, it runs with the optimizing JIT compiler. */
    static MemberDriver start(
            Cluster<MemberDriver> cluster,
            Network network,
            int host,
            List<String> jvmOptions,
            Class<?> program,
            List<String> arguments) {
        List<String> options = new ArrayList<>(List.of("-Xmx512m"));
        options.addAll(jvmOptions);
        List<String> command = network.at(host, java(options, program, arguments));
        String name = network.address(host);
        return cluster.add(name, log -> new MemberDriver(name, command, log));
    }

    private void collect(JsonObject event) {
        synchronized (requests) {
            requests.add(new Request(event.getLong("millis"), event.getString("outcome")));
        }
    }

    /** {@return the number that the member reports when it is ready} */
    long awaitReady() {
        return readiness().getLong("value");
    }

    long execute(String command) {
        return execute(command, new JsonObject());
    }

    long execute(String command, int amount) {
        return execute(command, JsonObject.of("amount", amount));
    }

    long execute(String command, JsonObject arguments) {
        return call(command, arguments).getLong("value");
    }

    /** Closes the member's Vert.x and then ends its process. Returns the result of the command. */
    long leave() {
        long result = execute("leave");
        kill();
        return result;
    }

    /** {@return the completed requests that were sent at or after the given time} */
    List<Request> requestsSince(long millis) {
        synchronized (requests) {
            return requests.stream()
                    .filter(request -> request.sentMillis() >= millis)
                    .toList();
        }
    }
}
