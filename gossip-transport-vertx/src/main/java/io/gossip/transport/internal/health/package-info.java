/* SPDX-License-Identifier: Apache-2.0 */
/** The faults that a node can observe in itself. They can be read while its event loop does not run. */
@NullMarked
package io.gossip.transport.internal.health;

import org.jspecify.annotations.NullMarked;
