/* SPDX-License-Identifier: Apache-2.0 */
/** The choice of the addresses at which a node listens, and of the one that it advertises. */
@NullMarked
package io.gossip.transport.internal.address;

import org.jspecify.annotations.NullMarked;
