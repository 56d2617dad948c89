/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit;

import io.gossip.junit.internal.extension.SeedProvider;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Like {@link ClusterTest}, but repeats the test with consecutive seeds and injects random faults. The repetitions end at the first
 * failure, which names the seed that replays it.
 *
 * <p>The faults begin when the test calls {@link TestCluster#runFor}, and go on until it calls {@link TestCluster#heal}. One member at a
 * time has a fault, for 1 to 15 s, and the next fault follows 1 to 5 s later. A member is killed or stopped only while the Raft group, if
 * there is one, has all its voters.
 *
 * <p>The system properties or JUnit configuration parameters {@code gossip.junit.seed} and {@code gossip.junit.runs} override
 * {@link #seed} and {@link #runs}. If only the seed is given, the test runs once.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith(SeedProvider.class)
@ResourceLock(Resources.GLOBAL)
public @interface RandomFaultTest {
    /** {@return the number of members that {@link TestCluster#start} starts, from 1 to 100} */
    int members() default 3;

    /** {@return the same as {@link ClusterTest#clusterManager}} */
    boolean clusterManager() default true;

    /** {@return the random seed of the first run} */
    long seed() default 1;

    /** {@return the number of runs, at least 1} */
    int runs() default 20;

    /** {@return the faults to choose from, at least one} */
    Kind[] faults() default {Kind.KILL, Kind.STOP, Kind.PAUSE, Kind.PARTITION, Kind.LOSS, Kind.LATENCY};

    /** {@return the same as {@link ClusterTest#failOnUnhandled}} */
    boolean failOnUnhandled() default false;

    /** {@return the same as {@link ClusterTest#virtualClock}} */
    boolean virtualClock() default false;

    /** A kind of random fault. */
    enum Kind {
        /** Kills a member, and restarts it at the end. */
        KILL,
        /** Stops a member gracefully, and restarts it at the end. */
        STOP,
        /** Pauses a member. */
        PAUSE,
        /** Separates a member from the others. */
        PARTITION,
        /** Loses 5 to 50 % of a member's packets. */
        LOSS,
        /** Delays a member's packets by 10 ms to 1 s. */
        LATENCY
    }
}
