/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Shared access to the local node's state: snapshot tracking, cached queries, conditional requests and long polling.
 */
@NullMarked
package io.gossip.web.internal.cluster;

import org.jspecify.annotations.NullMarked;
