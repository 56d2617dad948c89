/* SPDX-License-Identifier: Apache-2.0 */
/** Client-side load balancing of Vert.x HTTP requests over the service providers in the cluster. */
@NullMarked
package io.gossip.eventbus.resolver;

import org.jspecify.annotations.NullMarked;
