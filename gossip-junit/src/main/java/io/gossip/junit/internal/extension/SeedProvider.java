/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.RandomFaultTest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;

/** Repeats a {@link RandomFaultTest} with consecutive seeds, until one fails. */
public final class SeedProvider implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getElement(), RandomFaultTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        RandomFaultTest test = AnnotationSupport.findAnnotation(context.getElement(), RandomFaultTest.class)
                .orElseThrow();
        Optional<Long> chosen = Plan.parameter(context, Plan.SEED);
        long first = chosen.orElse(test.seed());
        long runs = Plan.parameter(context, Plan.RUNS).orElse(chosen.isPresent() ? 1L : test.runs());
        Plan.require(runs >= 1, "runs must be at least 1, but is " + runs);
        Plan.require(test.faults().length > 0, "faults is empty. For a test without random faults, use @ClusterTest");
        AtomicBoolean hasFailed = new AtomicBoolean();
        // JUnit runs each invocation before it asks for the next one.
        return LongStream.range(0, runs)
                .takeWhile(run -> !hasFailed.get())
                .mapToObj(run -> new Run(
                        new Plan(
                                first + run,
                                test.members(),
                                test.clusterManager(),
                                List.of(test.faults()),
                                test.failOnUnhandled(),
                                test.virtualClock()),
                        hasFailed));
    }

    private record Run(Plan plan, AtomicBoolean hasFailed) implements TestTemplateInvocationContext, TestWatcher {
        @Override
        public String getDisplayName(int index) {
            return "seed " + plan.seed();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new ClusterExtension(context -> plan), this);
        }

        @Override
        public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
            hasFailed.set(true);
        }
    }
}
