/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The replicated state of the cluster: one node state per member with its entries, versions and tombstones, and the
 * rules by which deltas change them. This package does not depend on digests, the wire format or failure detection.
 */
@NullMarked
package io.gossip.core.state;

import org.jspecify.annotations.NullMarked;
