/* SPDX-License-Identifier: Apache-2.0 */
/** Runs Vert.x and Netty on the virtual kernel. All use of their internals, and all reflection, is in this package. */
@NullMarked
package io.gossip.junit.internal.vertx;

import org.jspecify.annotations.NullMarked;
