/* SPDX-License-Identifier: Apache-2.0 */
/** The only code of this module that uses Vert.x internals. */
@NullMarked
package io.gossip.common.internal.vertx;

import org.jspecify.annotations.NullMarked;
