/* SPDX-License-Identifier: Apache-2.0 */
/** One member's copy of the eventually consistent maps: a last-write-wins store without I/O, clock or threads. */
@NullMarked
package io.gossip.cluster.internal.maps.store;

import org.jspecify.annotations.NullMarked;
