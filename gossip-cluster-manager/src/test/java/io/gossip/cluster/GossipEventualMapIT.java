/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsyncMapTest;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.runner.RunWith;
import org.junit.runners.BlockJUnit4ClassRunner;
import org.junit.runners.model.FrameworkMethod;
import org.junit.runners.model.InitializationError;

/** The official suite for shared maps, run against eventually consistent maps, without the conditional operations. */
@RunWith(GossipEventualMapIT.LastWriterWins.class)
public class GossipEventualMapIT extends ClusteredAsyncMapTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.next();
    }

    /** A runner that skips the tests of conditional operations, which it recognizes by name. */
    public static final class LastWriterWins extends BlockJUnit4ClassRunner {
        private static final Pattern CONDITIONAL = Pattern.compile("(?i).*(ifabsent|replace|ifpresent).*");

        /**
         * Creates the runner; JUnit calls this constructor.
         *
         * @param tests the test class
         * @throws InitializationError if it is not a valid test class
         */
        public LastWriterWins(Class<?> tests) throws InitializationError {
            super(tests);
        }

        @Override
        protected List<FrameworkMethod> computeTestMethods() {
            return super.computeTestMethods().stream()
                    .filter(test -> !CONDITIONAL.matcher(test.getName()).matches())
                    .toList();
        }
    }
}
