/* SPDX-License-Identifier: Apache-2.0 */
/** The sessions of the session store: what a request has changed, and how that is written. It needs vertx-web. */
@NullMarked
package io.gossip.cluster.internal.sessions;

import org.jspecify.annotations.NullMarked;
