/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.internal.vertx.VertxSupport;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Passes a cluster to a test method, and runs that method as the body of a simulation. */
public final class ClusterExtension implements ParameterResolver, InvocationInterceptor {
    private final Function<ExtensionContext, Plan> plan;

    /** Creates the extension for a {@link ClusterTest}. */
    public ClusterExtension() {
        this(context -> {
            ClusterTest test = AnnotationSupport.findAnnotation(context.getElement(), ClusterTest.class)
                    .orElseThrow();
            return new Plan(
                    Plan.parameter(context, Plan.SEED).orElse(test.seed()),
                    test.members(),
                    test.clusterManager(),
                    List.of(),
                    test.failOnUnhandled(),
                    test.virtualClock());
        });
    }

    ClusterExtension(Function<ExtensionContext, Plan> plan) {
        this.plan = plan;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (!parameter.getDeclaringExecutable().equals(context.getTestMethod().orElse(null))) {
            throw new ParameterResolutionException("A TestCluster exists only while the test method runs."
                    + " Move this code to a method that the test calls");
        }
        VertxSupport.require();
        return new SimulatedCluster(plan.apply(context));
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        List<SimulatedCluster> clusters = method.getArguments().stream()
                .filter(SimulatedCluster.class::isInstance)
                .map(SimulatedCluster.class::cast)
                .toList();
        Plan.require(clusters.size() == 1, "The test method must have one parameter of the type TestCluster");
        new TestRun(clusters.get(0), method.getExecutable().getDeclaringClass(), invocation::proceed).execute();
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, method, context);
    }
}
