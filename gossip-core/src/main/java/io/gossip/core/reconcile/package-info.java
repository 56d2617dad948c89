/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Scuttlebutt reconciliation. A digest summarizes what a node knows, and a delta carries what its peer lacks, in order
 * of priority and truncated to a {@link io.gossip.core.reconcile.ByteBudget}. This package does not depend on the wire
 * format.
 */
@NullMarked
package io.gossip.core.reconcile;

import org.jspecify.annotations.NullMarked;
