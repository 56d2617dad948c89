/* SPDX-License-Identifier: Apache-2.0 */
/** Writes the cluster manager's control keys, and waits until the other members have acknowledged them. */
@NullMarked
package io.gossip.cluster.internal.propagation;

import org.jspecify.annotations.NullMarked;
