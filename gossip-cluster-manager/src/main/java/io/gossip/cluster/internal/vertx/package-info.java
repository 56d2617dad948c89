/* SPDX-License-Identifier: Apache-2.0 */
/** The only code of this module that uses Vert.x internals or reflection, mostly to secure and reconnect the event bus. */
@NullMarked
package io.gossip.cluster.internal.vertx;

import org.jspecify.annotations.NullMarked;
