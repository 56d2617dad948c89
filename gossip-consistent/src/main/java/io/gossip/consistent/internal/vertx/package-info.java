/* SPDX-License-Identifier: Apache-2.0 */
/** The module's only uses of Vert.x internals, including those by reflection. */
@NullMarked
package io.gossip.consistent.internal.vertx;

import org.jspecify.annotations.NullMarked;
