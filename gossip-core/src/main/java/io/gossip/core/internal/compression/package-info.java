/* SPDX-License-Identifier: Apache-2.0 */
/** Zstandard compression of the blocks in a datagram, with a native library or a pure Java fallback. */
@NullMarked
package io.gossip.core.internal.compression;

import org.jspecify.annotations.NullMarked;
