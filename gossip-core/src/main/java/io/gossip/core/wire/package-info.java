/* SPDX-License-Identifier: Apache-2.0 */
/** The versions of the gossip protocol, and the reasons for which a datagram is rejected. */
@NullMarked
package io.gossip.core.wire;

import org.jspecify.annotations.NullMarked;
