/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.NodeIdentity;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A Rust member and a Java member that have the same identity and receive the same inputs. */
record TwinMembers(VirtualMember rust, VirtualMember java) {
    /** The datagrams that each of the two sent. */
    record Answers(List<GossipPacket> rust, List<GossipPacket> java) {}

    Answers receive(GossipPacket packet) {
        return new Answers(rust.receive(packet), java.receive(packet));
    }

    Answers advance(Duration step, int times) {
        return new Answers(rust.advance(step, times), java.advance(step, times));
    }

    void write(Consumer<InteropMember> write) {
        write.accept(rust);
        write.accept(java);
    }

    NodeIdentity identity() {
        return java.identity();
    }
}
