/* SPDX-License-Identifier: Apache-2.0 */
/** Assigns keys to members by rendezvous hashing. */
@NullMarked
package io.gossip.core.internal.ownership;

import org.jspecify.annotations.NullMarked;
