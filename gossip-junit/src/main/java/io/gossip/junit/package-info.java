/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Runs an application on a cluster of real members in a JUnit test, in virtual time, on a network that can fail. Begin with
 * {@link io.gossip.junit.ClusterTest}.
 */
@NullMarked
package io.gossip.junit;

import org.jspecify.annotations.NullMarked;
