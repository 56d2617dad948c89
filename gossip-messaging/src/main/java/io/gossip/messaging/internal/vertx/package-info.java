/* SPDX-License-Identifier: Apache-2.0 */
/** The only package of this module that uses internal classes of Vert.x. */
@NullMarked
package io.gossip.messaging.internal.vertx;

import org.jspecify.annotations.NullMarked;
