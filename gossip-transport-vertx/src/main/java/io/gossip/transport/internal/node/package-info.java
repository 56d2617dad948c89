/* SPDX-License-Identifier: Apache-2.0 */
/** Access to a running node for the other modules of this library. */
@NullMarked
package io.gossip.transport.internal.node;

import org.jspecify.annotations.NullMarked;
