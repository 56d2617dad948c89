/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import io.gossip.testkit.Cluster;
import io.gossip.testkit.MemberJvm;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The test's handle for a {@link BusProcess}. Its name, with which it replies, differs after each restart. */
final class BusProcessHandle extends MemberJvm {
    private BusProcessHandle(String name, List<String> command, Path log) {
        super(name, command, log, Duration.ofMinutes(2));
        listen(event -> {}, () -> {});
    }

    /** Starts a member, and waits until it is ready. */
    static BusProcessHandle start(
            Cluster<BusProcessHandle> cluster, String nodeId, UdpRelay relay, double phiThreshold) {
        String name = nodeId + "-" + cluster.all().size();
        List<String> arguments =
                new ArrayList<>(List.of(name, nodeId, relay.listenAddress(nodeId), relay.address(nodeId)));
        arguments.add(Double.toString(phiThreshold));
        arguments.addAll(relay.addresses());
        List<String> command =
                command(List.of("-Xmx96m"), System.getProperty("java.class.path"), BusProcess.class, arguments);
        BusProcessHandle member = cluster.add(name, log -> new BusProcessHandle(name, command, log));
        member.readiness();
        return member;
    }

    int httpPort() {
        return readiness().getInteger("httpPort");
    }

    /** Makes the member send requests, and returns how many of them each member replied to. */
    String ask(int requests) {
        return call("ask", JsonObject.of("requests", requests)).getString("shares");
    }

    /** {@return the longest detection timeout that the member's failure detector has for another member} */
    Duration detectionTimeout() {
        return Duration.ofMillis(call("detectionTimeout", new JsonObject()).getLong("millis"));
    }

    /** Makes the member leave gracefully, and waits until the process has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // the process ends instead of responding
    void leave() {
        send("leave", new JsonObject(), progress -> {});
        awaitEnd();
    }
}
