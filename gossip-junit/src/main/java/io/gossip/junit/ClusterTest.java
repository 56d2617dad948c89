/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit;

import io.gossip.junit.internal.extension.ClusterExtension;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Marks a test method that runs in virtual time and takes a {@link TestCluster} as a parameter. Use it instead of {@code @Test}.
 *
 * <pre>{@code
 * @ClusterTest
 * void aKilledMemberIsRemoved(TestCluster cluster) {
 *     List<TestMember> members = cluster.start();
 *     members.get(0).kill();
 *     cluster.await(() -> members.get(1).manager().getNodes().size() == 2);
 * }
 * }</pre>
 *
 * <p>The members end with the test method. If it fails, the failure names the seed, and has the timeline of the faults and the members'
 * logs as a suppressed exception.
 *
 * <p><b>Threads:</b> the method runs on a thread of its own, together with all members. With JUnit's parallel execution, its class runs
 * alone.
 *
 * <p>The simulations of one JVM run one after the other. There is no real-time mode, because a kill or a pause could not stop
 * real threads. A task may sleep or wait for up to 5 s, which takes no virtual time and lets no other task run. A task that is
 * still waiting after about 7 s fails the test.
 *
 * <h2>Other extensions</h2>
 *
 * <p>{@code @BeforeEach} and {@code @AfterEach} methods get no cluster, so put shared setup into a method that the test calls.
 * The extension of {@code vertx-junit5} works in the same class. End a test that takes a {@code VertxTestContext} with
 * {@code cluster.await(() -> context.completed() || context.failed())}. A {@code Vertx} that this extension injects is a real
 * one, and cannot reach the members.
 *
 * <h2>Failed assertions in members</h2>
 *
 * <p>An assertion that fails in a member fails the test, even if a logger, an exception handler, a route or a future hides the error.
 * To expect one, call {@link TestCluster#awaitFailure}. The kit also accepts a failed assertion in these cases:
 *
 * <ul>
 * <li>Test code <em>checks</em> it: an assertion, a condition of {@code await} or {@code VertxTestContext.failing} reads the error, its
 *     message, a collection that holds it, or the future's {@code failed()} or {@code cause()}. An error in a formatted message, or in
 *     AssertJ's {@code as}, counts as checked. So does a {@code failed()} that you store just before an unrelated assertion.
 * <li>Test code recovers from it, as a retry does with {@code recover}, {@code otherwiseEmpty} or {@code exceptionally}.
 * </ul>
 *
 * <p>Logging or storing the error is not a check. Neither is Mockito's {@code verify}, a condition such as {@code succeeded() ||
 * failed()}, or a check of a flag, a counter or a reply that a handler has set. An {@link AssertionError} that is logged to the timeline
 * as an exception fails the test at once, even if the test expects it.
 *
 * <p>While a failed assertion is unchecked, the kit iterates over the JDK collections that your assertions read. It finds no error in a
 * collection of more than 10,000 elements.
 *
 * <p>The kit does not watch other threads, such as those of your own executor, or a {@code CompletionStage} chain that a constructor
 * builds. On a JVM that allows no Java agent, only assertions that reach the timeline fail a test.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Test
@ExtendWith(ClusterExtension.class)
@ResourceLock(Resources.GLOBAL)
public @interface ClusterTest {
    /** {@return the number of members that {@link TestCluster#start} starts, from 1 to 100} */
    int members() default 3;

    /**
     * {@return whether the members have a cluster manager} Without one, each has a Vert.x instance that is not clustered, and joins the
     * cluster when the test deploys a {@code GossipVerticle} there, or a verticle that deploys one. That verticle finds the
     * {@linkplain TestCluster#options options of the cluster} in the settings of its simulated process, so create it without options, or
     * from {@code GossipOptions.ofProcess()} called in the member.
     */
    boolean clusterManager() default true;

    /**
     * {@return the random seed} The same seed and the same code give the same run. The system property or JUnit configuration parameter
     * {@code gossip.junit.seed} overrides it.
     */
    long seed() default 1;

    /**
     * {@return whether the test fails when a handler throws an exception that Vert.x can only log or pass to the exception handler of the
     * instance or the context} A failed future and a failed route do not count. A failed assertion always fails the test.
     */
    boolean failOnUnhandled() default false;

    /**
     * {@return whether the test, the application and its libraries get the time of {@link TestCluster#clock} when they read the system
     * clock} That covers {@code System.currentTimeMillis()}, {@code System.nanoTime()}, {@code new Date()}, and the system clocks and
     * {@code now} methods of {@code java.time}. Other threads and the code of the JDK keep the real time.
     *
     * <p>It also covers the method references {@code System::currentTimeMillis}, {@code System::nanoTime} and {@code Instant::now},
     * unless they were created before the first such test in the JVM. Lambdas have no such limits. On a JVM that allows no Java agent,
     * the test fails at once.
     *
     * <p>The clock starts at 2027-01-01T00:00:00Z in every test. The code of the JDK includes {@code Calendar} and the
     * validation of certificates.
     */
    boolean virtualClock() default false;
}
