/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A Java member in a separate process, so that a test can kill it without any shutdown code running. */
final class JavaMemberProcess {
    private JavaMemberProcess() {}

    /** Starts a process and waits until its member is running. */
    static Running start(String nodeId, NetworkVariant variant, RunningMember seedNode) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        LineProcess process = new LineProcess(
                nodeId,
                List.of(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classes,
                        JavaMemberProcess.class.getName(),
                        nodeId,
                        variant.name(),
                        seedNode.address().toString()));
        GossipAddress address = GossipAddress.parse(process.nextLine());
        return new Running(new NodeIdentity(nodeId, 1, address), process);
    }

    /** The process and the identity of its member. */
    record Running(NodeIdentity identity, LineProcess process) {}

    /** Runs a member until standard input ends. The arguments are the node id, the variant and the seed node. */
    public static void main(String[] arguments) throws IOException {
        PeerOptions options = new PeerOptions(arguments[0], NetworkVariant.valueOf(arguments[1]));
        options.seedNodes.add(arguments[2]);
        try (JavaPeer peer = JavaPeer.start(options)) {
            System.out.println(peer.address());
            int ignored = System.in.read();
        }
    }
}
