/* SPDX-License-Identifier: Apache-2.0 */
/** The hash functions that are part of the protocol. */
@NullMarked
package io.gossip.core.internal.hash;

import org.jspecify.annotations.NullMarked;
