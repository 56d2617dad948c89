/* SPDX-License-Identifier: Apache-2.0 */
/** The routing tables of keyed buses, and the graceful shutdown of their consumers. */
@NullMarked
package io.gossip.cluster.internal.keyed;

import org.jspecify.annotations.NullMarked;
