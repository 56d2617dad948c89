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
     */
    boolean virtualClock() default false;
}
