/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnclosedHandleIT {
    private final MessagingCluster cluster = new MessagingCluster();
    private final Logger logger = Logger.getLogger(DeployedEndpoint.class.getName());
    private final List<String> logged = Collections.synchronizedList(new ArrayList<>());
    private final Handler listener = new Handler() {
        @Override
        public void publish(LogRecord line) {
            logged.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        logger.addHandler(listener);
    }

    @AfterEach
    void close() {
        logger.removeHandler(listener);
        cluster.close();
    }

    @Test
    void warnsAboutRunningNode() {
        MessageNode node = cluster.start("a");

        new DeployedEndpoint.LeakWarning(cluster.vertx, node.deploymentId(), "message node a").run();

        assertThat(logged).singleElement().asString().contains("message node a was garbage-collected without close()");
    }

    // No running component may reference the handles, or they would never be collected and reported.
    @Test
    void warnsWhenHandlesAreGarbageCollected() {
        cluster.gossip("a");
        cluster.gossip("p");
        joinAndDropHandles();

        Waiting.until(
                () -> {
                    System.gc();
                    return logged.size() == 2;
                },
                () -> "logged: " + logged);

        assertThat(logged)
                .anySatisfy(line -> assertThat(line).contains("message node a was garbage-collected without close()"))
                .anySatisfy(line -> assertThat(line).contains("message proxy p was garbage-collected without close()"));
    }

    private void joinAndDropHandles() {
        Waiting.result(MessageNode.join(cluster.vertx, "a", MessagingCluster.options()));
        Waiting.result(MessageProxy.join(cluster.vertx, "p", MessagingCluster.options()));
    }

    @Test
    void doesNotWarnAboutClosedNode() {
        MessageNode node = cluster.start("a");
        Waiting.result(node.close());

        new DeployedEndpoint.LeakWarning(cluster.vertx, node.deploymentId(), "message node a").run();

        assertThat(logged).isEmpty();
    }
}
