/* SPDX-License-Identifier: Apache-2.0 */
/** Assembles a node from its parts, and gives the other modules their view of it. */
@NullMarked
package io.gossip.transport.internal.node;

import org.jspecify.annotations.NullMarked;
