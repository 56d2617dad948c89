/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.cluster.Release;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.MemberJvm;
import io.gossip.testkit.Network;
import io.gossip.testkit.RandomSeed;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops members as a Kubernetes Deployment does: each has a new name and a new address, and the ready members are its
 * seed nodes. The logs are in {@code target/sessions}. Only {@link #members()} may be called from other threads than the test's.
 */
final class ProcessCluster extends Cluster<MemberHandle> {
    /** The peer port of every member in a {@link Network}. */
    static final int PEER_PORT = 7281;

    private static final int GOSSIP_PORT = 7280;

    private final @Nullable Network network;
    private final int heapMiB;
    private final long randomSeed = RandomSeed.get();
    // Keeps out the members of other tests, which may get a port that a member of this test had before.
    private final String clusterId = UUID.randomUUID().toString();
    private final Map<MemberHandle, Release> started = new LinkedHashMap<>();
    private final List<MemberHandle> ready = new CopyOnWriteArrayList<>();
    private @Nullable String secretVariable;

    /** Runs the members on free ports of the machine's own loopback. */
    ProcessCluster(String name, int heapMiB) {
        this(name, null, heapMiB);
    }

    ProcessCluster(String name, @Nullable Network network, int heapMiB) {
        super("sessions", name);
        this.network = network;
        this.heapMiB = heapMiB;
        report("logs in " + directory());
    }

    /** Creates a network in which each member has its own address, or skips the test if this user or this system cannot. */
    static Network createNetwork() {
        assumeTrue(Network.hasFirewall(), "Network namespaces need Linux, root and nftables");
        return Network.loopbackWithEthernetMtu();
    }

    /** Returns the members that are ready and have not been told to stop, oldest first. */
    List<MemberHandle> members() {
        return List.copyOf(ready);
    }

    MemberHandle oldest() {
        return ready.get(0);
    }

    /** Returns the ready members that run this release, oldest first. */
    List<MemberHandle> members(Release release) {
        return ready.stream().filter(member -> started.get(member) == release).toList();
    }

    /** Returns the options with which a member in the test's own process joins on the loopback. */
    GossipNodeOptions options() {
        return new GossipNodeOptions()
                .setClusterId(clusterId)
                .setSecretFile(secretFile().toString())
                .setListenAddress("127.0.0.1:0")
                .setSeedNodes(ready.stream().map(MemberHandle::address).toList());
    }

    /** Gives the members that start from now on these secrets in {@code GOSSIP_SECRET}, and no secret file. */
    void setSecretVariable(String secrets) {
        secretVariable = secrets;
    }

    /** Starts members one after the other. */
    void start(int count, Release release) {
        for (int i = 0; i < count; i++) {
            start(release);
        }
    }

    /** Starts a member, and waits until it is ready. */
    MemberHandle start(Release release) {
        return awaitReady(launch(release));
    }

    /** Starts a member with a fixed address and one seed node, as on a host of its own, and waits until it is ready. */
    MemberHandle startAt(String address, String seed) {
        return awaitReady(launch(Release.CURRENT, address, List.of(seed), List.of()));
    }

    /** Starts a member with further JVM options. It is one of the {@link #members()} only after {@link #awaitReady}. */
    MemberHandle launch(Release release, String... jvmOptions) {
        return launch(
                release,
                network == null ? "127.0.0.1:0" : network.address(started.size()) + ":" + GOSSIP_PORT,
                ready.stream().map(MemberHandle::address).toList(),
                List.of(jvmOptions));
    }

    MemberHandle awaitReady(MemberHandle member) {
        Release release = Objects.requireNonNull(started.get(member));
        assertThat(member.version().equals(Release.PREVIOUS_VERSION))
                .as("%s runs the previous release", member)
                .isEqualTo(release != Release.CURRENT);
        ready.add(member);
        return member;
    }

    private MemberHandle launch(Release release, String address, List<String> seeds, List<String> jvmOptions) {
        String memberName = "pod-" + (started.size() + 1);
        JsonObject settings = new JsonObject()
                .put("cluster", clusterId)
                .put("name", memberName)
                .put("address", address)
                .put("peerPort", network == null ? 0 : PEER_PORT)
                .put("seeds", new JsonArray(seeds))
                .put("randomSeed", randomSeed);
        // Without the second option, a full collection leaves some garbage in place.
        List<String> options = new ArrayList<>(List.of("-Xmx" + heapMiB + "m", "-XX:MarkSweepAlwaysCompactCount=1"));
        List<String> java = new ArrayList<>();
        if (secretVariable == null) {
            options.add("-Dgossip.secret-file=" + secretFile());
        } else {
            java.addAll(List.of("env", "GOSSIP_SECRET=" + secretVariable));
        }
        options.addAll(jvmOptions);
        java.addAll(MemberJvm.command(options, release.classPath(), SessionProcess.class, List.of(settings.encode())));
        List<String> command = network == null ? java : network.at(started.size(), java);
        MemberHandle member = add(memberName, log -> new MemberHandle(memberName, command, log));
        started.put(member, release);
        return member;
    }

    /** Sends SIGTERM, and waits until the process has ended. */
    void terminate(MemberHandle member) {
        beginToTerminate(member);
        member.awaitEnd();
    }

    void beginToTerminate(MemberHandle member) {
        ready.remove(member);
        member.terminate();
    }

    void kill(MemberHandle member) {
        ready.remove(member);
        member.kill();
    }

    /** Starts a member of this version, and asserts that it ends with an error that names the peer port. */
    void assertStartFailsAtThePeerPort() {
        MemberHandle added = launch(Release.CURRENT);
        assertThat(added.exitStatus()).isNotZero();
        assertThat(added.log())
                .content()
                .contains("Cannot join the cluster", "is unreachable at TCP port " + PEER_PORT);
    }

    /** Asserts that the first event bus request of every member to this address gets its reply. */
    void assertAllReach(String address) {
        for (MemberHandle sender : ready) {
            assertThat(Await.result("request from " + sender + " to " + address, sender.request(address)))
                    .isEqualTo(address);
        }
    }

    void assertAllReachEachOther() {
        ready.forEach(member -> assertAllReach(member.name()));
    }
}
