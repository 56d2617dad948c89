/* SPDX-License-Identifier: Apache-2.0 */
/** The status of a cluster manager, as {@code GossipService} reports it. */
@NullMarked
package io.gossip.common.status;

import org.jspecify.annotations.NullMarked;
