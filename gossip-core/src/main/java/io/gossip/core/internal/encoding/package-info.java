/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The constants and little-endian numbers of the wire format, and the Zstandard compression of its blocks, with a native
 * library or a pure Java fallback.
 */
@NullMarked
package io.gossip.core.internal.encoding;

import org.jspecify.annotations.NullMarked;
