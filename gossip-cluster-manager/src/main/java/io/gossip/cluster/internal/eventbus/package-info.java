/* SPDX-License-Identifier: Apache-2.0 */
/** The members and consumers of the clustered event bus, and the delivery of their changes to Vert.x. */
@NullMarked
package io.gossip.cluster.internal.eventbus;

import org.jspecify.annotations.NullMarked;
