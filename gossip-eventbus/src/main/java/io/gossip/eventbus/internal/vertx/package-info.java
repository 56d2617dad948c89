/* SPDX-License-Identifier: Apache-2.0 */
/** Isolates all use of Vert.x internals and of reflection in this module. */
@NullMarked
package io.gossip.eventbus.internal.vertx;

import org.jspecify.annotations.NullMarked;
