/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.identity.NodeIdentity;

/**
 * One entry of a digest, which states how much a node knows about one member.
 *
 * @param identity the member
 * @param heartbeat the highest known heartbeat, unsigned
 * @param lastGcVersion the version up to which tombstones may have been dropped, unsigned
 * @param maxVersion the version up to which all changes are known, unsigned
 */
public record NodeDigest(NodeIdentity identity, long heartbeat, long lastGcVersion, long maxVersion) {}
