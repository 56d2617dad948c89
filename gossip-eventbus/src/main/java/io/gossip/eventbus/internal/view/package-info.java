/* SPDX-License-Identifier: Apache-2.0 */
/** The implementation of {@code ClusterView}, which reports snapshots and changes to the application's handlers. */
@NullMarked
package io.gossip.eventbus.internal.view;

import org.jspecify.annotations.NullMarked;
