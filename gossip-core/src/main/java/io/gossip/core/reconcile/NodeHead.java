/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.identity.NodeIdentity;

/**
 * The header of a node delta.
 *
 * @param identity the member that the node delta is about
 * @param lastGcVersion the sender's last GC version for that member, unsigned
 * @param fromVersionExcluded the version after which the node delta begins, unsigned
 */
public record NodeHead(NodeIdentity identity, long lastGcVersion, long fromVersionExcluded) {}
