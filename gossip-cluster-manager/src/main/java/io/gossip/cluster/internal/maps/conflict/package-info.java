/* SPDX-License-Identifier: Apache-2.0 */
/** Keeps members from serving one map name as both a consistent and an eventually consistent map. */
@NullMarked
package io.gossip.cluster.internal.maps.conflict;

import org.jspecify.annotations.NullMarked;
