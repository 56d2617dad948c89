/* SPDX-License-Identifier: Apache-2.0 */
/** The HTTP client that calls a service by name. {@link io.gossip.eventbus.internal.client.ServiceClient} has the design note. */
@NullMarked
package io.gossip.eventbus.internal.client;

import org.jspecify.annotations.NullMarked;
