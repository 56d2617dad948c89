/* SPDX-License-Identifier: Apache-2.0 */
/** The event loop on which one node lives, and when things happen there. Internal. */
@NullMarked
package io.gossip.transport.internal.vertx;

import org.jspecify.annotations.NullMarked;
