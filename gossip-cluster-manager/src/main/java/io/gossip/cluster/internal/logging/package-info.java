/* SPDX-License-Identifier: Apache-2.0 */
/** The logger of the cluster manager, and helpers for its messages. */
@NullMarked
package io.gossip.cluster.internal.logging;

import org.jspecify.annotations.NullMarked;
