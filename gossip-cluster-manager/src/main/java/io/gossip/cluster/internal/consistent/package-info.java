/* SPDX-License-Identifier: Apache-2.0 */
/** The link to the optional module {@code gossip-consistent}, which provides linearizable maps, counters and locks. */
@NullMarked
package io.gossip.cluster.internal.consistent;

import org.jspecify.annotations.NullMarked;
