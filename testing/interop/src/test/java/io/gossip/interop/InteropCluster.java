/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.testkit.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The members and other resources of one test, which are all closed when it ends. */
final class InteropCluster implements AutoCloseable {
    /** The time that a test gives the members to reach an expected state. */
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Path rustProgram;
    private final List<Runnable> closers = new ArrayList<>();

    InteropCluster(Path rustProgram) {
        this.rustProgram = rustProgram;
    }

    RustPeer rust(PeerOptions options) {
        RustPeer peer = RustPeer.start(rustProgram, options);
        onClose(peer::close);
        return peer;
    }

    JavaPeer java(PeerOptions options) {
        JavaPeer peer = JavaPeer.start(options);
        onClose(peer::close);
        return peer;
    }

    /** Starts a Rust member whose clock and network are controlled by the test. */
    VirtualMember virtualRust(PeerOptions options) {
        VirtualRust member = VirtualRust.start(rustProgram, options);
        onClose(member::close);
        return member;
    }

    /** Registers a cleanup action for a resource that the test started itself. */
    void onClose(Runnable closer) {
        closers.add(closer);
    }

    /** Waits until each of the peers considers exactly these peers live. */
    static void awaitAllLive(RunningMember... peers) {
        Waiting.untilPasses(TIMEOUT, () -> assertAllLive(peers));
    }

    static void assertAllLive(RunningMember... peers) {
        Set<NodeIdentity> all =
                List.of(peers).stream().map(RunningMember::identity).collect(Collectors.toSet());
        for (RunningMember peer : peers) {
            assertThat(peer.view().live()).as("live to %s", peer).isEqualTo(all);
        }
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
