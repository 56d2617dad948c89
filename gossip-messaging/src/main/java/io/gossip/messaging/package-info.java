/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Reliable messaging between cluster members: direct messages, broadcasts, requests and proxies.
 *
 * <p>Start with {@link io.gossip.messaging.MessageNode}. This module finds its peers through the cluster view, and uses
 * neither the gossip engine nor its UDP socket. See docs/guides/direct-messages.md.
 */
@NullMarked
package io.gossip.messaging;

import org.jspecify.annotations.NullMarked;
