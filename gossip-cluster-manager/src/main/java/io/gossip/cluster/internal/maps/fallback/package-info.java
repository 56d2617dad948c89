/* SPDX-License-Identifier: Apache-2.0 */
/** Replication of map entries through gossip keys, for members that TCP does not reach. */
@NullMarked
package io.gossip.cluster.internal.maps.fallback;

import org.jspecify.annotations.NullMarked;
