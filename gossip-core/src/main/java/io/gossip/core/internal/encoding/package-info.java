/* SPDX-License-Identifier: Apache-2.0 */
/**
 * How numbers lie in a datagram, and how the blocks in it are compressed. What they mean is the business of {@code wire}.
 */
@NullMarked
package io.gossip.core.internal.encoding;

import org.jspecify.annotations.NullMarked;
