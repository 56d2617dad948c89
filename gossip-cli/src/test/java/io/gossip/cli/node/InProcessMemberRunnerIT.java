/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.LocalNode;
import io.gossip.cli.config.MemberLibraryOptions;
import io.gossip.eventbus.GossipOptions;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.web.GossipServer;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class InProcessMemberRunnerIT {
    private final List<Throwable> unhandled = new CopyOnWriteArrayList<>();
    private final InProcessMemberRunner process = new InProcessMemberRunner();

    @Test
    void stopWaitsForAPendingStartAndRejectsLaterOnes() throws Exception {
        process.vertx().exceptionHandler(unhandled::add);

        Future<GossipServer> starting = process.start(settings());
        Future<Void> stopping = process.stop();
        Future<GossipServer> late = process.start(settings());

        assertThat(process.stop()).as("the same end").isSameAs(stopping);
        stopping.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS); // as the shutdown hook does
        LocalNode.await("the start has ended", starting::isComplete);
        if (starting.failed()) { // usually; it succeeds if this thread was paused until the start completed
            assertThat(starting.cause()).hasMessage("the member was not started, because the process is shutting down");
        }
        assertThat(late.cause()).hasMessage("the member was not started, because the process is shutting down");
        assertThat(unhandled).isEmpty();
    }

    private static MemberLibraryOptions settings() {
        GossipOptions gossip = new GossipOptions().setNode(new GossipNodeOptions().setListenAddress("127.0.0.1:0"));
        return new MemberLibraryOptions(gossip, MemberLibraryOptions.web(new HostPort("127.0.0.1", 0)), null);
    }
}
