/* SPDX-License-Identifier: Apache-2.0 */
/** Starts the node of a cluster manager, and takes it through the join and the graceful leave. */
@NullMarked
package io.gossip.cluster.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
