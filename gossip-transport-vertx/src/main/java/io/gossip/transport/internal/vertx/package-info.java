/* SPDX-License-Identifier: Apache-2.0 */
/** All use of Vert.x internals, which are not a stable API: contexts, event loops, Netty channels and logging. */
@NullMarked
package io.gossip.transport.internal.vertx;

import org.jspecify.annotations.NullMarked;
